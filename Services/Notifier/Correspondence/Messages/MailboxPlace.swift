import Foundation
import Web

/// Where a reader is in his mailbox. Its links and its form carry this, so that he goes on from there.
struct MailboxPlace: Sendable {
    struct Query: Inputs {
        let isSent: Input<Bool> = Input<Bool>.choice(
            "box", among: [(text: "received", value: false, title: nil), (text: "sent", value: true, title: nil)]
        ).or(false)
        let order: Input<Mailbox.Order> = Input.choice("order", .tr("Order"), of: Mailbox.Order.allCases)
        let words: Input<String> = Input.search(.tr("Search"))
        /// The page number, counted from 0.
        let page: Input<Int> = Input.whole("page", in: 0...10_000)
        let start: Input<UUID> = Input.identifier("from")
        let isStartBehind: Input<Bool> = Input.tick("behind")
    }

    static let query = Query()

    let isSent: Bool
    let order: Mailbox.Order
    let words: String
    var page: Int
    var start: Mailbox.Start?

    /// - Parameter words: what was searched for.
    init(_ reader: FormReader, words: String) {
        isSent = reader[Self.query.isSent] ?? false
        order = reader[Self.query.order] ?? .date
        self.words = words
        page = reader[Self.query.page] ?? 0
        start = reader[Self.query.start].map { Mailbox.Start(id: $0, isBehind: reader[Self.query.isStartBehind] ?? false) }
    }

    /// Returns another page of the same list.
    func turned(to page: Int, from start: Mailbox.Start? = nil) -> MailboxPlace {
        var other: MailboxPlace = self
        other.page = page
        other.start = start
        return other
    }

    var address: String {
        Routes.address(
            "/notifier/messages",
            query: [
                "box": isSent ? "sent" : nil, "order": order == .date ? nil : order.rawValue,
                "words": words.isEmpty ? nil : words, "page": page == 0 ? nil : page, "from": start?.id,
                "behind": start?.isBehind == true ? "yes" : nil,
            ])
    }
}
