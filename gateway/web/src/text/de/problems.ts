import type { problems as en } from '../en/problems.ts';

export const problems: typeof en = {
  title: 'Das hat nicht geklappt',
  notFoundTitle: 'Nicht gefunden',
  noSuchPage: 'Unter dieser Adresse gibt es keine Seite.',
  signedOut: 'Sie sind nicht mehr angemeldet. Bitte melden Sie sich neu an.',
  busy: 'Das ist gerade nicht möglich. Bitte versuchen Sie es gleich noch einmal.',
  ours: 'Der Fehler liegt bei uns. Bitte versuchen Sie es gleich noch einmal.',
  fields: 'Bitte prüfen Sie die markierten Felder.',
  byReason: {
    crowded: 'Gerade sind zu viele Leute hier. Bitte versuchen Sie es gleich noch einmal.',
    'show-paused': 'Der Verkauf für diese Vorstellung pausiert. Bitte versuchen Sie es gleich noch einmal.',
    unconfirmed: 'Das ist noch nicht bestätigt. Bitte versuchen Sie es noch einmal; nichts wird doppelt gebucht.',
    payments: 'Kartenzahlung ist gerade nicht möglich. Bitte versuchen Sie es später.',
  },
  byCode: {
    network: 'Wir sind nicht erreichbar. Bitte prüfen Sie Ihre Internetverbindung.',
    'needs-https': 'Anmelden und Buchen geht nur mit HTTPS. Bitte öffnen Sie diese Seite mit https://.',
    forbidden: 'Ihr Konto ist dazu nicht berechtigt.',
    'not-found': 'Das gibt es nicht, oder es gehört jemand anderem.',
    'seats-unavailable': 'Einige dieser Plätze sind gerade vergeben worden. Bitte wählen Sie andere.',
    'single-seat-gap': 'So bliebe ein einzelner Platz frei. Bitte rücken Sie einen Platz zur Seite.',
    'companion-alone': 'Ein Begleitplatz lässt sich nur zusammen mit dem Rollstuhlplatz daneben buchen.',
    'seat-limit': 'Mehr Plätze können Sie für diese Vorstellung nicht buchen.',
    'category-not-offered': 'Diese Ticketart wird hier nicht verkauft. Bitte wählen Sie eine andere.',
    'category-limit': 'Zu viele Tickets einer Kategorie. Bitte wählen Sie eine andere.',
    'address-limit': 'Über Ihren Internetanschluss wurden schon zu viele Plätze für diese Vorstellung gebucht.',
    'hold-limit': 'Über Ihren Internetanschluss sind zu viele Plätze unbezahlt reserviert. Bitte wählen Sie andere.',
    'not-on-sale': 'Für diese Vorstellung werden gerade keine Karten verkauft.',
    'reservation-expired': 'Die Zeit zum Bezahlen ist abgelaufen, die Plätze sind wieder frei.',
    'payment-under-way': 'Eine Zahlung für diese Plätze wird gerade bearbeitet. Bitte zahlen Sie nicht noch einmal.',
    'show-archived': 'Diese Vorstellung ist länger her. Einzelheiten dazu gibt es hier nicht mehr.',
    'wrong-state': 'Das ist nicht mehr möglich. Bitte laden Sie die Seite neu.',
    'too-many-attempts': 'Zu viele Versuche. Bitte warten Sie einige Minuten.',
    'too-many-messages':
      'An diese Adresse oder Nummer gingen schon zu viele Nachrichten. Bitte versuchen Sie es später.',
  },
};
