import Directory
import Events
import Foundation
import Postgres

/// The consents to data processing on which notifications depend (ID-38).
///
/// An adult's own missing consent stops only what goes to that adult. For a child either parent decides, and the last
/// decision counts: a consent holds for both parents, and a withdrawal stops everything about the child. While it is
/// undecided, only those who were asked in the portal get nothing. A person for whom Identity has published no consent
/// has no account and was never asked: their notifications rest on the application at the school (AX-07). Pupils are
/// not asked.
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

    /// Returns the children whose consent is withdrawn, whom no notification may mention, not even to staff.
    static func takenBack(among children: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        guard !children.isEmpty else { return [] }
        let consents = try LetterConsents(of: children, in: tx)
        return Set(children.filter { consents.state(of: $0) == .takenBack })
    }

    /// Returns the state of a person's consent; nil if it was never asked for.
    func state(of person: UUID) -> State? { states[person] }

    /// Returns whether a missing consent stops all of a person's notifications, except sign-in e-mails.
    func stop(lettersTo reader: UUID) -> Bool {
        switch states[reader] {
        case nil, .given: false
        case .open: !pupils.contains(reader)
        case .takenBack: true
        }
    }

    /// Returns whether a missing consent stops notifications about a child to this recipient.
    func stop(lettersAbout child: UUID, to reader: UUID) -> Bool {
        switch states[child] {
        case nil, .given: false
        case .open: states[reader] != nil
        case .takenBack: true
        }
    }
}
