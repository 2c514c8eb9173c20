import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The people who match the guard's search: a class, name prefixes with or without a class, or a card in any state.
struct GateSearch: Sendable {
    /// The matches: pupils by class and surname, then the staff, then people who are not of the school.
    let people: [Reader]
    /// The card numbers that the text may stand for, used to find refusals of unassigned cards.
    let numbers: [CardNumber]
    /// The text as it is on the Russian keys, then as it was typed: «7,» is 7 «Б» before it is the whole grade.
    private let spellings: [String]

    private struct Candidate {
        let id: UUID
        let name: PersonName?
        var className: ClassName?
    }

    /// - Parameters:
    ///   - day: whoever passed on that day or in the night before it is found too, such as a club's member from another school.
    ///   - withFormerPupils: whether those who have left the school are found as well, for their passages stay in its log.
    init(_ typed: String, at school: UUID, on day: Day, withFormerPupils: Bool = false, in tx: borrowing Transaction) throws {
        spellings = [RussianTyping.onRussianKeys(typed), typed]
        numbers = CardNumber.lookUp(typed: typed) { [$0] }
        let holders = Set(try CardNumber.lookUp(typed: typed) { try Card.alike($0, in: tx) }.map(\.personID))
        let leavers = try holders.isEmpty ? LeaversCards.holders(typed: typed, at: school, in: tx) : []
        let all = try Self.candidates(at: school, on: day, withFormerPupils: withFormerPupils, in: tx)
        let named = Set(spellings.lazy.map { Self.named($0, among: all) }.first { !$0.isEmpty } ?? [])
        let ids =
            all.map(\.id).filter { holders.contains($0) || named.contains($0) }
            + leavers.filter { !named.contains($0) }
        let found = try Reader.these(ids, at: school, on: day, in: tx)
        people = ids.compactMap { found[$0] }
    }

    /// Whether the search matches a name that is on no roster, such as a visitor's.
    func fits(_ name: String) -> Bool { spellings.contains { Self.name(name, fits: $0.foldedWords) } }

    private static func candidates(
        at school: UUID, on day: Day, withFormerPupils: Bool, in tx: borrowing Transaction
    ) throws -> [Candidate] {
        var own = try Attending.pupils(at: school, on: day, in: tx).map { Candidate(id: $0.id, name: $0.name, className: $0.className) }
        own += try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx).map { Candidate(id: $0.id, name: $0.name) }
        var seen = try tx.rows(
            "select distinct person_id from passage where school_id = \(school) and day between \(day - 1) and \(day)", as: UUID.self)
        if withFormerPupils {
            seen += try Directory.stays(inClasses: Directory.classes(ofSchool: school, in: tx).map(\.id), in: tx).map(\.personID)
        }
        let others = try Directory.people(Array(Set(seen).subtracting(own.map(\.id))), in: tx).values
        return own + others.sortedByName { NameOrder($0.name, id: $0.id) }.map { Candidate(id: $0.id, name: $0.name) }
    }

    /// Returns the pupils of the class that the text names, or else the people whose names match it.
    ///
    /// Patronymics count last: «артемов» is Артёмов, and not every Артёмович.
    private static func named(_ text: String, among all: [Candidate]) -> [UUID] {
        let classmates = ClassName(text).map { name in all.filter { $0.className == name } } ?? []
        guard classmates.isEmpty else { return classmates.map(\.id) }
        let words = text.foldedWords
        let hasGrade = words.contains { $0.first?.isNumber == true }
        func fitting(_ written: (PersonName) -> String) -> [UUID] {
            all.filter { one in
                let ofClass = hasGrade ? one.className.map { $0.compact.foldedWords + $0.text.foldedWords } : nil
                return name(one.name.map(written) ?? "", fits: words, besides: ofClass ?? [])
            }.map(\.id)
        }
        let listed = fitting(\.listed)
        return listed.isEmpty ? fitting(\.full) : listed
    }

    /// Whether each word is a prefix of a part of the name, or one of the words in `ofClass`.
    private static func name(_ name: String, fits words: [String], besides ofClass: [String] = []) -> Bool {
        let parts = name.foldedWords
        return !words.isEmpty && words.allSatisfy { word in ofClass.contains(word) || parts.contains { $0.hasPrefix(word) } }
    }
}
