import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The consents to data processing on which notifications depend (ID-38).
///
/// An adult's own missing consent stops only what goes to that adult. For a child either parent decides, and the last
/// decision counts: a consent holds for both parents, and a withdrawal stops everything about the child. While it is
/// undecided, only those who were asked in the portal get nothing. A person for whom Identity has published no consent
/// has no account and was never asked: their notifications rest on the application at the school (AX-07). Pupils are
/// not asked.
struct LetterConsents: Sendable {
    enum State: String, Sendable, Equatable {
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
        let rows = try tx.rows("select person_id, \(stateOfRow) and person_id = any(\(people))", as: UUID.self, String.self)
        return Dictionary(rows) { $1 }.compactMapValues(State.init(rawValue:))
    }

    /// The end of a query for a `State`. Identity counts decisions by the version: none yet is 0, under whatever epoch.
    private static let stateOfRow: SQL = """
        case when holds then 'given' when version % (1::bigint << 40) = 0 then 'open' else 'takenBack' end
        from consent where kind = \(ConsentKind.personalData.rawValue)
        """

    /// Returns the guardians' grants of a day, without those about whose child a missing consent stops their notifications.
    static func grants(
        of guardians: [UUID], on day: Day, in tx: borrowing Transaction
    ) throws -> [(guardianID: UUID, childID: UUID, topics: Set<Topic>)] {
        let rows: [(UUID, UUID, [String], String?, String?)] = try tx.rows(
            grantsQuery(of: guardians, on: day), as: UUID.self, UUID.self, [String].self, String?.self, String?.self)
        return rows.compactMap { guardian, child, topics, ofChild, ofGuardian in
            let isStopped: Bool = stops(ofChild.flatMap(State.init(rawValue:)), readerWasAsked: ofGuardian != nil)
            return isStopped ? nil : (guardian, child, Set(topics.compactMap(Topic.init)))
        }
    }

    static func grantsQuery(of guardians: [UUID], on day: Day) -> SQL {
        """
        select guardian_id, child_id, topics,
            (select \(stateOfRow) and person_id = g.child_id), (select \(stateOfRow) and person_id = g.guardian_id)
        from \(Directory.allGrants) g where guardian_id = any(\(guardians)) and (until_on is null or until_on >= \(day))
        """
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
        Self.stops(states[child], readerWasAsked: states[reader] != nil)
    }

    private static func stops(_ ofChild: State?, readerWasAsked: Bool) -> Bool {
        switch ofChild {
        case nil, .given: false
        case .open: readerWasAsked
        case .takenBack: true
        }
    }
}
