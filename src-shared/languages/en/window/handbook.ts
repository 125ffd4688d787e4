/** Texts of the window around the pages of the handbook. */
export const handbook = {
  name: 'Handbook',
  pages: 'Pages',
  back: 'Back',
  search: 'Search the handbook',
  hits: 'Search results',
  nothing: 'Nothing found. Try other words.',
  noPage: (name: string) => `The handbook has no page “${name}”. Choose one from the list, or search.`,
  untranslated: 'This page is available only in English.',
}
