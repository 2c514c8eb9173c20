import Directory
import Foundation
import Kernel
import Postgres

/// One answer about one child: who gave it, when and how (PO-2).
struct TripAnswer: Sendable, Equatable {
    enum State: String, Sendable {
        case holds
        /// Its parent has lost the right to answer, or loses it before the trip.
        case lapsed
        /// The trip no longer asks about the pupil.
        case away
        /// A lapsed refusal after which the family has answered anew. It holds again if its parent's rights come back.
        case dormant
        /// A paper that was entered by mistake, or any other lapsed answer after which the family has answered anew.
        case void
    }

    let childID: UUID
    let isYes: Bool
    /// A parent, or the member of staff who entered a paper.
    let answeredBy: UUID
    let isOnPaper: Bool
    let answeredAt: Date
    let consent: String
    var state: State = .holds

    /// Whose answer it is, which his next one replaces. All papers are one voice, nil.
    var voice: UUID? { isOnPaper ? nil : answeredBy }

    func add(to trip: Trip, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update trip_answer w set state = case when \(Self.isLastRefusal) then 'dormant' else 'void' end
            where trip_id = \(trip.id) and child_id = \(childID) and state = 'lapsed'
            """)
        try tx.execute(
            """
            insert into trip_answer (trip_id, child_id, terms, is_yes, answered_by, is_on_paper, answered_at, consent)
            values (\(trip.id), \(childID), \(trip.terms), \(isYes), \(answeredBy), \(isOnPaper), \(answeredAt),
                \(consent))
            """)
    }

    /// The condition that `trip_answer w` is a refusal and the last word of its voice.
    private static let isLastRefusal: SQL = """
        not w.is_yes and not exists (
            select from trip_answer later
            where later.trip_id = w.trip_id and later.child_id = w.child_id and later.id > w.id and later.state <> 'void'
                and later.is_on_paper = w.is_on_paper and (w.is_on_paper or later.answered_by = w.answered_by))
        """

    /// Voids a child's papers as entered by mistake. Removing a consent brings back the refusal that it lifted.
    static func removePapers(of child: UUID, on trip: Trip, keepingRefusal: Bool, in tx: borrowing Transaction) throws {
        let isPaper: SQL = "trip_id = \(trip.id) and child_id = \(child) and terms = \(trip.terms) and is_on_paper and state <> 'void'"
        try tx.execute(
            """
            update trip_answer set state = 'void'
            where \(isPaper) and id > all (select id from trip_answer where \(isPaper) and not is_yes and \(keepingRefusal))
            """)
    }

    /// The state that `trip_answer w` of `trip t` and `announcement a` has by the places and rights of today and of the trip's day.
    static func presentState(at now: Date) -> SQL {
        """
        case when not exists (
            select from \(Directory.pupilsOfRegisters) p left join \(Directory.pupilsInClasses) c using (person_id)
            where p.person_id = w.child_id and p.school_id = a.school_id
                and a.audiences && array['guardians ' || p.person_id, 'guardians ' || c.class_id])
            and not exists \(Invitation.newcomers("w.child_id", on: "t.from_on"))
            or not \(Invitation.includes("w.child_id", on: "t.from_on")) then 'away'
        when w.is_on_paper or exists (
            select from \(Directory.childrenOfGuardians) g
            join \(Directory.representatives) r using (guardian_id, child_id)
            where g.guardian_id = w.answered_by and g.child_id = w.child_id and (g.until_on is null
                or g.until_on >= greatest(t.from_on, (\(now)::timestamptz at time zone g.time_zone)::date))) then 'holds'
        when w.state = 'dormant' then 'dormant' else 'lapsed' end
        """
    }
}

extension TripAnswer: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            childID: row["child_id"], isYes: row["is_yes"], answeredBy: row["answered_by"],
            isOnPaper: row["is_on_paper"], answeredAt: row["answered_at"], consent: row["consent"],
            state: State(rawValue: row["state"]) ?? .void)
    }
}

/// What one child's answers come to: silence is no, and anybody's no wins (PO-3).
struct TripConsent: Sendable, Equatable {
    enum Standing: Sendable { case agreed, refused, silent }

    /// The last answer of each voice, oldest first.
    private(set) var voices: [TripAnswer] = []
    private(set) var standing: Standing = .silent
    /// Whether a yes was withdrawn after the deadline, so that the price stays owed.
    private(set) var isWithdrawnLate = false

    /// Of a family that has said nothing.
    init() {}

    /// - Parameter answers: to the present terms, oldest first.
    init(_ answers: [TripAnswer], closesAt: Date) {
        for answer in answers where answer.state == .holds {
            voices = voices.filter { $0.voice != answer.voice } + [answer]
            let goes: Bool = voices.allSatisfy(\.isYes)
            isWithdrawnLate = !goes && (isWithdrawnLate || standing == .agreed && answer.answeredAt >= closesAt)
            standing = goes ? .agreed : .refused
        }
        // Nobody goes, or pays, merely because a no has lapsed: the family is asked anew.
        let lapsed = Dictionary(grouping: answers.filter { $0.state == .lapsed }, by: \.answeredBy)
        if standing == .agreed, lapsed.values.contains(where: { $0.last?.isYes == false }) { self = TripConsent() }
    }

    /// The answer that decides: the last no, or else the last yes.
    var deciding: TripAnswer? { voices.last { !$0.isYes } ?? voices.last }

    func answer(of voice: UUID?) -> TripAnswer? { voices.first { $0.voice == voice } }

    func owed(for trip: Trip) -> Money {
        !trip.isCancelled && (standing == .agreed || isWithdrawnLate) ? trip.plan.price : .zero
    }

    /// Returns by child what the answers come to; a child without answers is not there.
    ///
    /// - Parameter children: nil for all.
    /// - Parameter now: for a page, which shows an order's effect before `FollowTrips` has stored it.
    static func all(
        of trip: Trip, for children: [UUID]? = nil, shownAt now: Date? = nil, in tx: borrowing Transaction
    ) throws -> [UUID: TripConsent] {
        let isWanted: SQL = children.map { "w.child_id = any(\($0))" } ?? "true"
        var state: SQL = "w.state"
        if let now, !trip.hasBegun(at: now) {
            state = """
                case when w.state <> 'void' then (
                    select \(TripAnswer.presentState(at: now)) from trip t join announcement a on a.id = t.announcement_id
                    where t.announcement_id = w.trip_id)
                else w.state end
                """
        }
        let answers: [TripAnswer] = try tx.records(
            """
            select child_id, is_yes, answered_by, is_on_paper, answered_at, consent, \(state) as state from trip_answer w
            where trip_id = \(trip.id) and terms = \(trip.terms) and \(isWanted) order by id
            """, as: TripAnswer.self)
        return Dictionary(grouping: answers, by: \.childID).mapValues {
            TripConsent($0, closesAt: trip.question.closesAt)
        }
    }
}
