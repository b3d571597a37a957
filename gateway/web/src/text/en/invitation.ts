// The page that accepts an invitation to a team.

export const invitation = {
  title: 'Invitation',
  join: (company: string) => `Join ${company}`,
  invitedBy: (name: string, email: string) => `${name} invites ${email} to the team, as:`,
  invited: (email: string) => `${email} is invited to the team, as:`,
  shares:
    'The company’s owners will see your name, your address and what you change at work. You can leave at any time.',
  secondFactor: 'This company requires a second factor. You set it up after joining.',
  name: 'Your name',
  username: 'Username',
  usernameHint: 'You can sign in with it or with your email address.',
  usernameTaken: 'Somebody else has this username.',
  create: 'Create account and join',
  haveAccount: 'I have an account',
  noAccount: 'I have no account yet',
  signedInAs: (username: string) => `You are signed in as ${username}.`,
  accept: 'Join the team',
  otherAccount: 'Use another account',
  ended: 'This invitation no longer works',
  endedHint:
    'It was used or withdrawn, has expired, or a later mail has replaced it. If you have joined already, go on to the staff pages. Otherwise ask for a new invitation.',
  toStaff: 'Staff pages',
  byCode: {
    'invitation-for-another-address':
      'This invitation is for another email address. Use the account of that address, or ask for an invitation to yours.',
    'team-full': 'The team has room for no more members.',
  },
};
