import Foundation
import Kernel
import Postgres
import Web

/// A pupil's sign-up for a course, with its state (CO-2).
struct SignUp: Sendable, Equatable {
    enum State: String, Sendable, CaseIterable {
        case signedUp, waiting, offered, declined, admitted, notOpened

        /// Whether the pupil has a seat or waits for one.
        var isOpen: Bool { self == .waiting || hasSeat }
        var hasSeat: Bool { [.signedUp, .offered, .admitted].contains(self) }

        func text(_ visit: Visit) -> String {
            switch self {
            case .signedUp: visit.tr("signed up")
            case .waiting: visit.tr("waiting for a place")
            case .offered: visit.tr("a place is offered")
            case .declined: visit.tr("declined")
            case .admitted: visit.tr("admitted")
            case .notOpened: visit.tr("the course will not run")
            }
        }
    }

    let offerID: UUID
    let periodID: UUID
    let personID: UUID
    fileprivate(set) var state: State
    /// The pupil's seat number, from 1 to the size of the course; nil without a seat.
    fileprivate(set) var seat: Int?
    /// The pupil's position in the order of signing up.
    let number: Int
    let signedAt: Date
    /// The deadline for accepting an offered seat. It stays set after the pupil has missed it.
    fileprivate(set) var offeredUntil: Date?
    /// The period of the pupil's second choice, to which he moves if this course does not open.
    let secondID: UUID?

    /// An identifier derived from the course and the pupil, so it stays the same when he signs up again.
    var id: UUID { .derived(from: offerID, "sign-up \(personID.text)") }

    /// The sign-ups that meet a condition, in the order of signing up.
    static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [SignUp] {
        try transaction.records(
            """
            select offer_id, period_id, person_id, state, seat, number, signed_at, offered_until, second_id from course_sign_up
            where \(condition) order by number, person_id
            """
        ) { row -> SignUp? in
            guard let state = try State(rawValue: row["state"]) else { return nil }
            return try SignUp(
                offerID: row["offer_id"], periodID: row["period_id"], personID: row["person_id"], state: state, seat: row["seat"],
                number: row["number"], signedAt: row["signed_at"], offeredUntil: row["offered_until"], secondID: row["second_id"])
        }.compactMap(\.self)
    }
}

/// All sign-ups for one period of a course: the pupils with a seat, and the waiting list in order of arrival (CO-3).
struct SignUpList: Sendable, Equatable {
    /// How long a pupil has to accept an offered seat.
    static let patience: TimeInterval = 48 * 3600

    let offerID: UUID
    let periodID: UUID
    /// The maximum number of pupils.
    let largest: Int
    private(set) var all: [SignUp]
    private var saved: [SignUp]

    init(offer: UUID, period: UUID, largest: Int, all: [SignUp] = []) {
        offerID = offer
        periodID = period
        self.largest = largest
        self.all = all
        saved = all
    }

    /// How many seats are taken, including those offered and not yet accepted.
    var taken: Int { all.count { $0.state.hasSeat } }
    var waiting: Int { all.count { $0.state == .waiting } }
    /// How many seats a newcomer can take: none while anybody waits.
    var free: Int { waiting > 0 ? 0 : max(0, largest - taken) }

    func state(of person: UUID) -> SignUp.State? { all.first { $0.personID == person }?.state }

    private var freeSeat: Int? {
        guard taken < largest else { return nil }
        let seats = Set(all.compactMap(\.seat))
        return (1...largest).first { !seats.contains($0) }
    }

    // MARK: - What happens

    /// Gives a pupil a free seat, or puts him at the end of the waiting list. An open sign-up stays as it is.
    mutating func signUp(_ person: UUID, second: UUID? = nil, at now: Date) {
        if let state = state(of: person), state.isOpen { return }
        let seat = free > 0 ? freeSeat : nil
        let number = (all.map(\.number).max() ?? 0) + 1
        all.removeAll { $0.personID == person }
        all.append(
            SignUp(
                offerID: offerID, periodID: periodID, personID: person, state: seat == nil ? .waiting : .signedUp, seat: seat,
                number: number, signedAt: now, offeredUntil: nil, secondID: second))
    }

    /// Cancels a pupil's sign-up and offers his seat to the next who waits.
    mutating func leave(_ person: UUID, at now: Date) {
        guard let index = all.firstIndex(where: { $0.personID == person && $0.state.isOpen }) else { return }
        (all[index].state, all[index].seat, all[index].offeredUntil) = (.declined, nil, nil)
        offerSeats(at: now)
    }

    /// Accepts the seat that was offered to the pupil.
    ///
    /// - Returns: false when the offer has expired.
    mutating func accept(_ person: UUID, at now: Date) -> Bool {
        passTime(to: now)
        guard let index = all.firstIndex(where: { $0.personID == person }), all[index].state.hasSeat else { return false }
        if all[index].state == .offered { (all[index].state, all[index].offeredUntil) = (.signedUp, nil) }
        return true
    }

    /// Declines the offers that have expired and offers their seats to the next who wait.
    mutating func passTime(to now: Date) {
        for index in all.indices where all[index].state == .offered && all[index].offeredUntil.map({ $0 <= now }) ?? true {
            (all[index].state, all[index].seat) = (.declined, nil)
        }
        offerSeats(at: now)
    }

    /// Offers each free seat to the first pupil on the waiting list.
    private mutating func offerSeats(at now: Date) {
        while let seat = freeSeat, let first = all.filter({ $0.state == .waiting }).min(by: { $0.number < $1.number }),
            let index = all.firstIndex(of: first)
        {
            (all[index].state, all[index].seat, all[index].offeredUntil) = (.offered, seat, now + Self.patience)
        }
    }

    /// Admits every pupil with a confirmed seat, once the course has opened.
    ///
    /// - Returns: the newly admitted pupils.
    mutating func admit() -> [UUID] {
        var admitted: [UUID] = []
        for index in all.indices where all[index].state == .signedUp {
            all[index].state = .admitted
            admitted.append(all[index].personID)
        }
        return admitted
    }

    /// Closes the list of a course that does not open or ends early. If it has begun, admitted pupils stay admitted.
    ///
    /// - Returns: the sign-ups that were cancelled, in the order of signing up.
    @discardableResult
    mutating func close(hasBegun: Bool = false) -> [SignUp] {
        let left = all.filter { $0.state.isOpen && !(hasBegun && $0.state == .admitted) }.sorted { $0.number < $1.number }
        let people = Set(left.map(\.personID))
        for index in all.indices where people.contains(all[index].personID) {
            (all[index].state, all[index].seat, all[index].offeredUntil) = (.notOpened, nil, nil)
        }
        return left
    }

    // MARK: - Kept

    static func of(_ offer: CourseOffer, _ period: CourseOffer.Period, in transaction: borrowing Transaction) throws -> SignUpList {
        SignUpList(
            offer: offer.id, period: period.id, largest: offer.largest,
            all: try SignUp.found("period_id = \(period.id)", in: transaction))
    }

    /// Returns the sign-up lists of all periods of the given courses, in order, using one query.
    static func of(_ offers: [CourseOffer], in transaction: borrowing Transaction) throws -> [SignUpList] {
        guard !offers.isEmpty else { return [] }
        let all = Dictionary(grouping: try SignUp.found("offer_id = any(\(offers.map(\.id)))", in: transaction), by: \.periodID)
        return offers.flatMap { offer in
            offer.periods.map { SignUpList(offer: offer.id, period: $0.id, largest: offer.largest, all: all[$0.id] ?? []) }
        }
    }

    /// Stores the changed sign-ups. Freed seats are written first, because a seat is unique.
    mutating func save(at now: Date, in transaction: borrowing Transaction) throws {
        let known = Dictionary(saved.map { ($0.personID, $0) }, uniquingKeysWith: { $1 })
        let changed = all.filter { known[$0.personID] != $0 }
        for one in changed.filter({ $0.seat == nil }) + changed.filter({ $0.seat != nil }) {
            try transaction.execute(
                """
                insert into course_sign_up as known
                    (id, offer_id, person_id, period_id, state, seat, number, signed_at, offered_until, second_id, changed_at)
                values (\(one.id), \(one.offerID), \(one.personID), \(one.periodID), \(one.state.rawValue), \(one.seat), \(one.number),
                    \(one.signedAt), \(one.offeredUntil), \(one.secondID), \(now))
                on conflict (offer_id, person_id) do update set period_id = excluded.period_id, state = excluded.state,
                    seat = excluded.seat, number = excluded.number, signed_at = excluded.signed_at,
                    offered_until = excluded.offered_until, second_id = excluded.second_id, changed_at = excluded.changed_at,
                    version = known.version + 1
                """)
        }
        saved = all
    }
}
