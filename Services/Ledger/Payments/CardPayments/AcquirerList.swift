import Foundation

/// One page of what the acquirer lists.
struct AcquirerList<Item: Sendable>: Sendable {
    let items: [Item]
    /// The cursor of the next page; nil on the last.
    let next: String?

    /// Reads all pages. A list that breaks off throws, so what is not in the result is not in the list.
    static func whole(
        _ page: (String?) async throws(AcquirerFailure) -> AcquirerList<Item>
    ) async throws(AcquirerFailure) -> [Item] {
        var items: [Item] = []
        var cursors: Set<String> = []
        var cursor: String?
        repeat {
            let list: AcquirerList<Item> = try await page(cursor)
            items += list.items
            cursor = list.next
            if let cursor, !cursors.insert(cursor).inserted { throw .unknown("the acquirer's list goes round") }
        } while cursor != nil
        return items
    }
}

extension Acquirer {
    /// All payments that were begun in a span of time, newest first.
    func payments(in span: Range<Date>) async throws(AcquirerFailure) -> [AcquirerPayment] {
        try await AcquirerList.whole { cursor throws(AcquirerFailure) in try await payments(in: span, cursor: cursor) }
    }

    /// All refunds that were begun in a span of time, newest first.
    func refunds(in span: Range<Date>) async throws(AcquirerFailure) -> [AcquirerRefund] {
        try await AcquirerList.whole { cursor throws(AcquirerFailure) in try await refunds(in: span, cursor: cursor) }
    }

    /// All receipts that were asked for in a span of time, newest first.
    func receipts(in span: Range<Date>) async throws(AcquirerFailure) -> [AcquirerReceipt] {
        try await AcquirerList.whole { cursor throws(AcquirerFailure) in try await receipts(in: span, cursor: cursor) }
    }
}
