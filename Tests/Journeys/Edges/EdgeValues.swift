import Events
import Foundation
import Kernel
import Support

/// The values at the ends of what a field can hold, and beyond them. A few are sent to every field, the others by the seed.
///
/// `ZVONOK_EDGES=all` sends all of them, `ZVONOK_EDGES=17` takes another seed, and `ZVONOK_EDGES_AT` is a regular expression for the
/// routes and messages that get any.
struct EdgeValues {
    let seed: Int
    private let isAll: Bool
    private let only: Regex<AnyRegexOutput>?
    private var generator: SeededGenerator

    init() throws {
        let environment = ProcessInfo.processInfo.environment
        isAll = environment["ZVONOK_EDGES"] == "all"
        seed = environment["ZVONOK_EDGES"].flatMap { Int($0) } ?? 1
        only = try environment["ZVONOK_EDGES_AT"].map { try Regex($0) }
        generator = SeededGenerator(seed: seed)
    }

    private static let days = ["2199-12-31", "9999-12-31", "1900-01-01", "0001-01-01"]
    private static let months = ["2199-12", "9999-12", "1900-01", "0001-01"]
    private static let numbers = [
        "\(Int.min)", "1000000000", "\(Int.max)", "-1000000000", "92233720368547758", "2147483648", "0", "-1", "0.01", "nan", "1e300",
    ]
    private static let times = ["23:59", "00:00", "24:00"]
    private static let moments = ["9999-12-31T23:59:59-23:59", "0001-01-01T00:00:00+23:59", "2199-12-31T23:59:59Z"]
    private static let texts = [
        "a\0\u{301}b", long, "", " ", "а" + String(repeating: "\u{301}", count: 2000), "a\rb", "\u{301}", "%_\\'\"<&,;", "-", "/", "٣",
    ]
    /// More than an index of Postgres takes, however it is packed.
    private static let long: String = {
        var generator = SeededGenerator(seed: 0)
        return String(decoding: (0..<3000).map { _ in UInt16(0x410 + generator.below(64)) }, as: UTF16.self)
    }()
    private static let anything: [String] = [[numbers[0]], days, months, Array(numbers.dropFirst()), texts].flatMap { $0 }

    /// Whether a route or a message gets edges in this run.
    func goTo(_ place: String) -> Bool { only.map { place.contains($0) } ?? true }

    /// What is sent to all fields of a form at once.
    mutating func forAll() -> [String] { pick(Self.anything, always: 0) }

    /// What is sent in the place of a value, by the look of it.
    mutating func instead(of value: String) -> [String] {
        if UUID(uuidString: value) != nil { return pick([generator.uuid().text, "", "\(Int.min)"], always: 0) }
        if Date(iso8601: value) != nil { return pick(Self.moments, always: 1) }
        if (try? WrittenDay(value)) != nil, value.count > 5 { return pick(Self.days + [""], always: 1) }
        if Day(value + "-01") != nil { return pick(Self.months, always: 1) }
        if Day(String(value.prefix(10))) != nil {
            // A day with something behind it, as `2026-11-20/3` names a lesson.
            let others: [String] = Self.numbers.map { String(value.prefix(11)) + $0 } + Self.days.map { $0 + String(value.dropFirst(10)) }
            return pick(others, always: 1)
        }
        if Money(value) != nil { return pick(Self.numbers, always: 2) }
        if TimeOfDay(value) != nil { return pick(Self.times, always: 0) }
        if value.isEmpty { return pick(Self.anything, always: 2) }
        return pick(Self.texts + Self.numbers, always: 0)
    }

    /// The same JSON with one of its values at an edge, for each of its values; and with its lists empty, and twice as long.
    mutating func instead(of value: JSONValue) -> [(what: String, value: JSONValue)] {
        var found: [(what: String, value: JSONValue)] = []
        switch value {
        case .null, .bool: break
        case .number:
            let numbers: [Int64] = [1_000_000_000, -1_000_000_000, .min, .max, Money.mostPossible.kopecks, 0, -1]
            for number in pick(numbers, always: 2) { found.append(("=\(number)", .number(number))) }
        case .text(let text):
            let edges: [String] = instead(of: text)
            for edge in edges { found.append(("=\(Self.shown(edge))", .text(edge))) }
        case .array(let values):
            found = [(" empty", .array([])), (" twice", .array(values + values))]
            guard let first = values.first else { break }
            for inner in instead(of: first) { found.append(("[0]\(inner.what)", .array([inner.value] + Array(values.dropFirst())))) }
        case .object(let fields):
            for (name, field) in fields.sorted(by: { $0.key < $1.key }) {
                for inner in instead(of: field) {
                    var changed = fields
                    changed[name] = inner.value
                    found.append((".\(name)\(inner.what)", .object(changed)))
                }
            }
        }
        return found
    }

    /// Short, and with what cannot be seen written out.
    static func shown(_ value: String) -> String { String(decoding: value.utf8.prefix(40), as: UTF8.self).debugDescription }

    /// The first few, and one of the others.
    private mutating func pick<Value>(_ values: [Value], always: Int) -> [Value] {
        isAll ? values : Array(values.prefix(always)) + [values[always + generator.below(values.count - always)]]
    }
}

extension JSONValue {
    /// The same with other texts.
    func replacingTexts(_ other: (String) -> String) -> JSONValue {
        switch self {
        case .text(let text): .text(other(text))
        case .array(let values): .array(values.map { $0.replacingTexts(other) })
        case .object(let fields): .object(fields.mapValues { $0.replacingTexts(other) })
        case .null, .bool, .number: self
        }
    }
}
