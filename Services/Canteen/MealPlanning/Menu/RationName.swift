import Foundation
import Synchronization

/// The grades or special group that a ration is for, parsed from its name: «1-4 классы», «12 лет и старше», «ОВЗ».
struct RationName: Sendable, Equatable {
    /// The grades that the ration is for; nil if its name gives neither grades nor ages.
    let grades: ClosedRange<Int>?
    /// Whether the ration is only for children whom the school assigns individually, such as «ОВЗ».
    let isForFew: Bool

    private static let few = ["овз", "льгот", "диет", "диабет", "целиак", "малоимущ", "многодет", "инвалид", "сво", "аллерг"]

    /// The cache of parsed names.
    private static let known = Mutex<[String: RationName]>([:])

    /// Parses a name through a cache.
    ///
    /// A menu's few names are needed for every child and every day of a week, and parsing is far slower than a lookup.
    static func of(_ name: String) -> RationName {
        known.withLock { known in
            if let read = known[name] { return read }
            if known.count >= 1000 { known.removeAll() }
            let read = RationName(name)
            known[name] = read
            return read
        }
    }

    init(_ name: String) {
        let name = name.lowercased()
        let words = name.split { !$0.isLetter }
        isForFew = words.contains { word in Self.few.contains { $0 == "сво" ? word == $0 : word.hasPrefix($0) } }
        grades = Self.grades(of: name)
    }

    private static func grades(of name: String) -> ClosedRange<Int>? {
        guard let found = name.firstMatch(of: /(\d{1,2})(?:\s*(?:-|–|—|по|до)\s*(\d{1,2}))?\s*(кл|лет|год)/),
            let first = Int(found.output.1)
        else { return nil }
        let last = found.output.2.flatMap { Int($0) } ?? (name.contains("старше") ? 18 : first)
        guard first <= last else { return nil }
        guard found.output.3 != "кл" else { return first...last }
        // The ages of the sanitary rules: 7 to 11 is the primary school, from 12 on the others.
        let from = first < 11 ? 1 : first < 15 ? 5 : 10
        return from...max(from, last <= 11 ? 4 : last <= 15 ? 9 : 11)
    }
}
