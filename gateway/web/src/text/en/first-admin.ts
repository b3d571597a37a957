// The page that creates the first admin of an installation.

export const firstAdmin = {
  title: 'Create the first admin',
  intro: 'This account can do everything here. Next, a checklist helps you set up the cinema.',
  name: 'Name',
  username: 'Username',
  create: 'Create account',
  ended: 'This link does not work',
  endedHint: 'If you have used it already, sign in. Otherwise open the whole link that “marquee init” printed.',
  signIn: 'Sign in',
  byCode: { 'username-taken': 'Somebody else has this username.' },
};
