### What the gateway's pages say to search engines and without JavaScript. These texts exist only in English; the pages'
### scripts replace them with those of `gateway/web/src/text/`.

page_description =
    .home = Tickets for { $titles } and other films now showing.
    .home_without_films = Films now showing, and tickets for them.
    .film = Shows and tickets for { $title }. { $facts }
    .cinema = Films, times and tickets at { $cinema }, { $address }.
    .show = { $title } at { $cinema }, { $time }: choose your seats and buy tickets.
    .canceled_show = { $title } at { $cinema }, { $time }: this show is canceled.

# `sitemap` is a link between `more` and `after_sitemap`.
page =
    .home = Films now showing
    .cinemas = Cinemas
    .shows = Next shows
    .no_shows = There are no shows at the moment.
    .more = There are more. This page shows all with JavaScript, and the
    .sitemap = sitemap
    .after_sitemap = lists them.
    .runtime = { $count } min
    .director = Directed by { $name }
    .cast = With { $name }
    .canceled = canceled
    .show_canceled = This show is canceled.
    .offer = Tickets from { $price }, { $count ->
        [one] { $count } seat free
       *[other] { $count } seats free
    }
    .legal = Legal information
    .terms = Terms
    .privacy = Privacy notice
    .imprint = Imprint
