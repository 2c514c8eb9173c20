import Directory
import Events
import Foundation
import Postgres

/// Which consents letters stand on, and which of them are not there (ID-38).
///
/// What one adult has not answered stops only what goes to him. For a child either parent decides, and the last decision counts: given by
/// one, it holds for both; taken back by one, no letter tells anybody of the child. While nobody has decided, those wait who were asked in
/// the cabinet. Of whom Identity has said nothing, he has no cabinet and was never asked there: his letters stand on the application that
/// the school has (AX-07). A pupil is asked nothing.
struct LetterConsents: Sendable {
    enum State: Sendable, Equatable {
        case given
        /// Asked for, and nobody has decided.
        case open
        case takenBack
    }

    private let states: [UUID: State]
    private let pupils: Set<UUID>

    /// - Parameter people: readers, and the children of whom letters tell.
    init(of people: [UUID], in tx: borrowing Transaction) throws {
        states = try Self.states(of: people, in: tx)
        pupils = Set(try Directory.people(states.filter { $0.value == .open }.keys.sorted(), in: tx).values.filter(\.isPupil).map(\.id))
    }

    /// For the letters of one reader about his children.
    init(of reader: Viewer, in tx: borrowing Transaction) throws {
        states = try Self.states(of: [reader.personID] + reader.children.map(\.id), in: tx)
        pupils = reader.isPupil ? [reader.personID] : []
    }

    private static func states(of people: [UUID], in tx: borrowing Transaction) throws -> [UUID: State] {
        // Identity counts decisions by the version: none yet is 0, under whatever epoch.
        let rows = try tx.rows(
            """
            select person_id, holds, version % (1::bigint << 40) = 0 from consent
            where person_id = any(\(people)) and kind = \(ConsentKind.personalData.rawValue)
            """, as: UUID.self, Bool.self, Bool.self)
        return Dictionary(
            rows.map { person, holds, isUndecided -> (UUID, State) in (person, holds ? .given : isUndecided ? .open : .takenBack) },
            uniquingKeysWith: { $1 })
    }

    /// Of which of these children no letter tells anybody, the staff included.
    static func takenBack(among children: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        guard !children.isEmpty else { return [] }
        let consents = try LetterConsents(of: children, in: tx)
        return Set(children.filter { consents.state(of: $0) == .takenBack })
    }

    /// Nil for whoever was never asked.
    func state(of person: UUID) -> State? { states[person] }

    /// Whether nothing goes to somebody but letters about his own access.
    func stop(lettersTo reader: UUID) -> Bool {
        switch states[reader] {
        case nil, .given: false
        case .open: !pupils.contains(reader)
        case .takenBack: true
        }
    }

    /// Whether nothing that goes to a reader tells of a child.
    func stop(lettersAbout child: UUID, to reader: UUID) -> Bool {
        switch states[child] {
        case nil, .given: false
        case .open: states[reader] != nil
        case .takenBack: true
        }
    }
}
