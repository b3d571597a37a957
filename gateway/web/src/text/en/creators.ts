export const creators = {
  addedBy: (name: string) => `Added by ${name}`,
};
