import Foundation
import Kernel

/// A query parameter of a list, besides `limit` and `cursor`.
public enum APIParameter: Sendable, Hashable {
    /// The required parameters `from` and `to`: the first and the last day, by the school's clock.
    case period
    /// An optional date.
    case day(String, about: String)
    /// An optional identifier.
    case id(String, about: String)
}

/// The query of a request for a list. Unlike a page, a list refuses every parameter that it cannot use.
struct APIQuery: Sendable {
    static let maximumLimit: Int = 1000
    static let maximumDays: Int = 366

    private(set) var limit: Int = maximumLimit
    private(set) var period: ClosedRange<Day>?
    private(set) var days: [String: Day] = [:]
    private(set) var ids: [String: UUID] = [:]
    private(set) var after: APICursor?
    /// The path and the filters, to which the list's cursors are tied.
    private(set) var list: String = ""
    private var unread: [String: [String]]
    private var errors: FieldErrors = FieldErrors()

    /// - Throws: what is wrong with each bad parameter, in English.
    init(_ text: String, path: String, parameters: [APIParameter]) throws(FieldErrors) {
        unread = Form(encoded: text).values
        if unread.values.map(\.count).reduce(0, +) != text.utf8.split(separator: UInt8(ascii: "&")).count {
            errors["query"] = "A parameter's name or value cannot be read as text."
        }
        for parameter in parameters {
            switch parameter {
            case .period: readPeriod()
            case .day(let name, _): readDay(name)
            case .id(let name, _): ids[name] = read(name, "Must be a UUID.") { UUID(uuidString: $0) }
            }
        }
        let wrongLimit: String = "Must be a whole number from 1 to \(Self.maximumLimit)."
        limit = read("limit", wrongLimit) { Int($0).flatMap { (1...Self.maximumLimit).contains($0) ? $0 : nil } } ?? Self.maximumLimit
        let cursor: String? = read("cursor", "") { $0 }
        for name in unread.keys { errors[name] = "This list has no such parameter." }
        try errors.throwIfAny()

        let filters: [String] = days.map { "\($0.key)=\($0.value.iso)" } + ids.map { "\($0.key)=\($0.value.text)" }
        list = ([path.lowercased()] + filters.sorted()).joined(separator: "&")
        guard let cursor else { return }
        after = APICursor(cursor, in: list)
        guard after != nil else { throw FieldErrors(["cursor": "Must be a next_cursor of this list, requested with the same filters."]) }
    }

    private mutating func readPeriod() {
        for name in ["from", "to"] {
            if unread[name] == nil { errors[name] = "Is required." }
            readDay(name)
        }
        guard let first: Day = days["from"], let last: Day = days["to"] else { return }
        if last < first {
            errors["to"] = "Must not be earlier than from."
        } else if first.days(until: last) >= Self.maximumDays {
            errors["to"] = "A period has at most \(Self.maximumDays) days."
        } else {
            period = first...last
        }
    }

    private mutating func readDay(_ name: String) {
        let day: Day? = read(name, "Must be a date such as 2026-11-20.") { Day($0) }
        days[name] = day
    }

    private mutating func read<Value>(_ name: String, _ error: String, _ parse: (String) -> Value?) -> Value? {
        guard let texts: [String] = unread.removeValue(forKey: name) else { return nil }
        if texts.count == 1, let value: Value = parse(texts[0]) { return value }
        errors[name] = texts.count == 1 ? error : "Must be given only once."
        return nil
    }
}
