import Web

/// The paging of a long list, newest first, ten rows a page.
struct LatestRows: Sendable {
    static let page = Input.whole("page", in: 1...100_000)
    static let rowsOfPage = 10

    /// The page's number, counted from 1.
    let number: Int
    let count: Int

    var offset: Int { (number - 1) * count }

    init(for visit: Visit, count: Int = rowsOfPage) {
        self.count = count
        number = visit.query(Self.page) ?? 1
    }

    /// Returns the pager to the neighbouring pages; nil if this is the only one.
    func pager(hasMore: Bool, _ visit: Visit, address: (Int) -> String) -> Pager? {
        guard hasMore || number > 1 else { return nil }
        return Pager(
            visit.tr("Pages"), visit.tr("Page %@", number), before: number > 1 ? address(number - 1) : nil, visit.tr("Previous page"),
            after: hasMore ? address(number + 1) : nil, visit.tr("Next page"))
    }
}
