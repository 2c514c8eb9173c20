import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Why two accounts cannot become one, or not become two again.
enum MergingRefused: Error, Equatable, Sendable {
    case sameAccount
    case notGuardians
    case ended
    case worksAtSchool
    case worksElsewhere
    case staffNotRegistered
    case ownAccount
    case elsewhere
    case otherWayRound
    case unlikeGrants
    case tooLate
    case mergedAgain
    case undone
    case rightsEnded

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .sameAccount: "This is one account already."
        case .notGuardians: "Only accounts of parents can be merged."
        case .ended: "One of the accounts has ended already."
        case .worksAtSchool: "An account of staff cannot end by merging. Let it be the one that stays."
        case .worksElsewhere: "This person works at a school that is not yours, and adds the child in the profile by a parent's code."
        case .staffNotRegistered: "The account of staff has no login yet. Merge when its owner has registered by an invitation for staff."
        case .ownAccount: "Nobody merges his own account. Another curator has to do it."
        case .elsewhere: "A child of one of the accounts learns at a school that is not yours."
        case .otherWayRound: "The account that stays has no login yet. Merge the other way round."
        case .unlikeGrants: "Both accounts were let in to the same child with different topics and terms. The family has to make them alike first."
        case .tooLate: "The time for taking it back is over."
        case .mergedAgain: "One of the accounts was merged once more since. Take that back first."
        case .undone: "This has been taken back already."
        case .rightsEnded: "The school has ended the rights of one of these accounts to a child, and this step could give them back."
        }
    }

    static let all: [MergingRefused] = [
        .sameAccount, .notGuardians, .ended, .worksAtSchool, .ownAccount, .elsewhere, .otherWayRound, .unlikeGrants, .tooLate,
        .mergedAgain, .undone, .worksElsewhere, .staffNotRegistered, .rightsEnded,
    ]
}

/// The curator makes one account of two of the same guardian (ID-29): children, grants given and what the one lacks of
/// contact come to the account that stays; the other ends with its sessions.
///
/// Login, password and a confirmed address never move. The СНИЛС does, where the account that stays has none. The school's lists may go on
/// naming the ended account: its number then means the one that stays.
///
/// An account of staff may be the one that stays. It gets no contact and no СНИЛС: either could become a way into it.
struct MergeAccounts: Sendable {
    let keptID: UUID
    let extraID: UUID
    let by: UUID
    let now: Date

    /// - Returns: the merging.
    /// - Throws: ``MergingRefused``.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws -> UUID {
        // Both rows first, in one order: whatever else happens to the two waits.
        try transaction.execute("select 1 from person where id = any(\([keptID, extraID])) order by id for update")
        let check = MergingCheck(keptID: keptID, extraID: extraID, by: by, now: now)
        let kept = try GuardianshipState.of(keptID, in: transaction)
        let extra = try GuardianshipState.of(extraID, in: transaction)
        let (after, schools) = try check.run(kept: kept, extra: extra, in: transaction)
        let join = JoinAccounts(
            keptID: keptID, extraID: extraID, schools: schools, movesContacts: try !ParentsOnStaff.isStaff(keptID, in: transaction),
            by: by, now: now)
        return try join.run(kept: kept, extra: extra, after: after, in: transaction, outbox)
    }
}

/// Whether two accounts may become one, and what of children the one that stays would have.
struct MergingCheck: Sendable {
    let keptID: UUID
    let extraID: UUID
    /// The curator.
    let by: UUID
    let now: Date

    /// - Returns: the rows of the account that stays, and the schools of the children of both.
    /// - Throws: ``MergingRefused``.
    func run(
        kept: [GuardianshipState], extra: [GuardianshipState], in transaction: borrowing Transaction
    ) throws -> (after: [GuardianshipState], schools: [UUID]) {
        guard keptID != extraID else { throw MergingRefused.sameAccount }
        guard by != keptID, by != extraID else { throw MergingRefused.ownAccount }
        struct Person {
            let id: UUID
            let isAdult: Bool
            let hasEnded: Bool
            let isStaff: Bool
            let isRegistered: Bool
        }
        let people = try transaction.records(
            """
            select p.id, p.kind <> 'pupil' as is_adult, p.ended or p.merged_into is not null as has_ended,
                \(ParentsOnStaff.condition) as is_staff,
                exists (select from login l where l.person_id = p.id) as is_registered
            from person p where p.id = any(\([keptID, extraID]))
            """
        ) { row in
            try Person(
                id: row["id"], isAdult: row["is_adult"], hasEnded: row["has_ended"], isStaff: row["is_staff"],
                isRegistered: row["is_registered"])
        }
        guard let first = people.first(where: { $0.id == keptID }), let other = people.first(where: { $0.id == extraID }) else {
            throw MergingRefused.notGuardians
        }
        guard first.isAdult, other.isAdult else { throw MergingRefused.notGuardians }
        guard !first.hasEnded, !other.hasEnded else { throw MergingRefused.ended }
        // Roles do not travel: nobody of a school's staff ends by a merging.
        guard !other.isStaff else { throw MergingRefused.worksAtSchool }
        let places = try Self.places(of: kept + extra, in: transaction)
        let schools = Set((kept + extra).filter { !$0.ended }.compactMap { places[$0.childID]?.school })
        let mine = Set(try SchoolsOf.keeper(by, [.curator], in: transaction))
        guard schools.isSubset(of: mine), !schools.isEmpty else { throw MergingRefused.elsewhere }
        guard try mine.isSuperset(of: HeldRole.of(keptID, in: transaction).map(\.schoolID)) else { throw MergingRefused.worksElsewhere }
        // An entry of the office stays with its account, so that account must stay, and must not be given the child.
        guard try EndedRights.children(of: extraID, in: transaction).isEmpty,
            try EndedRights.children(of: keptID, in: transaction).isDisjoint(with: extra.filter { !$0.ended }.map(\.childID))
        else { throw MergingRefused.rightsEnded }
        guard first.isRegistered || !other.isRegistered else { throw first.isStaff ? MergingRefused.staffNotRegistered : .otherWayRound }
        do {
            let after = try JoinedGuardianships.joined(kept: kept, extra: extra) { child in
                (places[child]?.zone ?? .moscow).day(of: now)
            }
            return (after, schools.sorted { $0.uuidString < $1.uuidString })
        } catch {
            throw MergingRefused.unlikeGrants
        }
    }

    static func places(
        of states: [GuardianshipState], in transaction: borrowing Transaction
    ) throws -> [UUID: (school: UUID, zone: SchoolZone)] {
        Dictionary(
            try transaction.rows(
                """
                select u.person_id, s.id, s.time_zone from pupil u join school s on s.id = u.school_id
                where u.person_id = any(\(states.map(\.childID)))
                """, as: UUID.self, UUID.self, String.self
            ).map { child, school, zone in (child, (school, SchoolZone(zone) ?? .moscow)) }, uniquingKeysWith: { $1 })
    }
}
