// Short names for the API's types. schema.d.ts is generated from the API's description by `npm run types`.

import type { components } from './schema.d.ts';

type Schemas = components['schemas'];

export type Money = Schemas['Money'];
export type Film = Schemas['ListedMovie'];
export type FilmDetails = Schemas['MovieDetails'];
export type HallConflict = Schemas['HallConflict'];
export type Cinema = Schemas['Page_ListedCinema']['items'][number];
export type CinemaDetails = Schemas['CinemaDetails'];
export type Hall = Schemas['Hall'];
export type Show = Schemas['ShowView'];
export type ShowBrief = Schemas['ShowBrief'];
export type Price = Schemas['PriceView'];
export type PriceCard = Schemas['PriceCard'];
export type NewPriceCard = Schemas['NewPriceCard'];
export type PriceRule = Schemas['PriceRule'];
export type ShowFormat = Schemas['ShowFormat'];
export type Terms = Schemas['Terms'];
export type TaxRate = Schemas['TaxRate'];
export type RefundTier = Schemas['RefundTier'];
export type Fee = Schemas['Fee'];
export type SalesChannel = Schemas['SalesChannel'];
export type Breakdown = Schemas['BreakdownView'];
export type SeatType = Schemas['SeatType'];
export type SeatLayout = Schemas['SeatLayout'];
export type SeatMap = Schemas['SeatMap'];
export type PlacedSeat = Schemas['PlacedSeat'];
export type WantedSeat = Schemas['WantedSeat'];
export type Reservation = Schemas['ReservationView'];
export type ReservedSeat = Schemas['ReservedSeat'];
export type Ticket = Schemas['TicketBrief'];
export type Payment = Schemas['PaymentView'];
export type GiftCode = Schemas['GiftCodeView'];
export type Quote = Schemas['QuoteView'];
export type User = Schemas['User'];
export type Session = Schemas['Page_Session']['items'][number];
export type Region = Schemas['Page_RegionItem']['items'][number];
export type Cluster = Schemas['Cluster'];
export type RegionHealth = Schemas['RegionHealth'];
export type Ownership = Schemas['Ownership'];
export type Shift = Schemas['Shift'];
export type ShowTakings = Schemas['ShowTakings'];
export type FieldError = Schemas['FieldError'];
