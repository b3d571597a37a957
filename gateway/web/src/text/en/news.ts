export const news = {
  consent: 'Send me the cinema’s news and offers by email. I can stop this at any time under Account.',
};
