import Web

extension Visit {
    /// The tabs for announcements, news and events.
    func newsTabs(_ current: String) -> LinkRow {
        LinkRow(
            tr("Announcements"),
            [
                (tr("For you"), "/notifier/announcements"), (tr("News"), "/notifier/news"), (tr("Events"), "/notifier/events"),
            ].map { title, address in .init(title, address, isCurrent: address == current) })
    }
}
