import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Whom the guard means by what he has typed: a class, the beginnings of a name, or a card in any state.
struct GateSearch: Sendable {
    /// Pupils by class and surname, then the staff.
    let people: [Reader]
    /// The numbers that the text may be, for cards that are nobody's.
    let numbers: [CardNumber]
    private let words: [String]

    init(_ typed: String, at school: UUID, in tx: borrowing Transaction) throws {
        words = typed.foldedWords
        if let name = ClassName(typed), let found = try Directory.schoolClass(name, school: school, in: tx) {
            numbers = []
            people = try Self.ordered(Directory.pupils(of: found.id, in: tx).map(\.id), at: school, in: tx)
            return
        }
        numbers = CardNumber.lookUp(typed: typed) { [$0] }
        let holders = try CardNumber.lookUp(typed: typed) { try Card.alike($0, in: tx) }.map(\.personID)
        let pupils = try Directory.pupils(ofSchool: school, in: tx).map { ($0.id, $0.name?.full ?? "") }
        let staff = try Directory.staff(ofSchool: school, roles: Set(Role.allCases), in: tx).map { ($0.id, $0.name.full) }
        let words = words
        let ids = (pupils + staff).filter { holders.contains($0.0) || Self.name($0.1, fits: words) }.map(\.0)
        people = try Self.ordered(ids, at: school, in: tx)
    }

    /// Whether a name that is on no roster, a visitor's, is meant.
    func fits(_ name: String) -> Bool { Self.name(name, fits: words) }

    private static func name(_ name: String, fits words: [String]) -> Bool {
        let parts = name.foldedWords
        return !words.isEmpty && words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
    }

    private static func ordered(_ ids: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [Reader] {
        let found = try Reader.these(ids, at: school, in: tx)
        return ids.compactMap { found[$0] }
    }
}
