import Foundation
import Kernel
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

    struct HiddenField: Encodable, Sendable {
        let name: String
        let value: String
    }

    static let query = Query()

    /// Whether this is the folder of received or of sent messages, and not the list of threads.
    var isFolder: Bool
    let isSent: Bool
    let order: Mailbox.Order
    let words: String
    var page: Int
    var start: Mailbox.Start?

    /// - Parameter words: what was searched for.
    init(_ reader: FormReader, words: String? = nil) {
        isSent = reader[Self.query.isSent] ?? false
        order = reader[Self.query.order] ?? .date
        self.words = words ?? reader[Self.query.words] ?? ""
        page = reader[Self.query.page] ?? 0
        start = reader[Self.query.start].map { Mailbox.Start(id: $0, isBehind: reader[Self.query.isStartBehind] ?? false) }
        isFolder = reader.has(Self.query.isSent) || order != .date || start != nil
    }

    /// Returns another page of the same list.
    func turned(to page: Int, from start: Mailbox.Start? = nil) -> MailboxPlace {
        var other: MailboxPlace = self
        other.page = page
        other.start = start
        return other
    }

    func pager(next: MailboxPlace?, _ visit: Visit) -> Pager? {
        guard page > 0 || next != nil else { return nil }
        return Pager(
            visit.tr("Pages"), visit.tr("Page %@", page + 1), before: page == 0 ? nil : turned(to: page - 1).address, visit.tr("Newer"),
            after: next?.address, visit.tr("Older"))
    }

    func emptyState(_ visit: Visit) -> StateBlock {
        words.isEmpty
            ? .empty(visit.tr("No messages yet"), visit.tr("Messages that you send and receive will appear here."))
            : .empty(visit.tr("Nothing was found"), visit.tr("Try another word, or only its beginning."))
    }

    /// The place as the end of a link, with its question mark; empty for the first page of threads.
    var queryString: String { String(address.drop { $0 != "?" }) }

    /// The place as the fields of a form.
    var fields: [HiddenField] {
        let all: [(String, String?)] = [
            ("box", box), ("order", order.rawValue), ("words", words), ("page", "\(page)"), ("from", start?.id.text),
            ("behind", start?.isBehind == true ? "yes" : nil),
        ]
        return all.compactMap { name, value in value.map { HiddenField(name: name, value: $0) } }
    }

    private var box: String? { isFolder ? (isSent ? "sent" : "received") : nil }

    var address: String {
        Routes.address(
            "/notifier/messages",
            query: [
                "box": box, "order": order == .date ? nil : order.rawValue,
                "words": words.isEmpty ? nil : words, "page": page == 0 ? nil : page, "from": start?.id,
                "behind": start?.isBehind == true ? "yes" : nil,
            ])
    }
}
