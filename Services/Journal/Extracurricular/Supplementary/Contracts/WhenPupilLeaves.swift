import Directory
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres

/// Suspends the contracts, applications and seats of a pupil who has left his school, and ends them seven days later.
///
/// Ledger cannot put an end off again, so it hears nothing while the order may still be cancelled.
package enum WhenPupilLeaves {
    package static func react(to pupils: [UUID], at now: Date, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        // No school's day is behind Moscow's by more than one.
        let day: Day = SchoolZone.moscow.day(of: now) - 1
        let claims: [SuspendedSeat.Claim] = try transaction.records(
            """
            select claim.person_id, claim.group_id, p.title from (
                select person_id, group_id from study_contract where person_id = any(\(pupils)) and closed_on is null and ends_on >= \(day)
                union
                select person_id, group_id from study_application where person_id = any(\(pupils)) and state = 'filed'
                union
                select person_id, group_id from interrupted_member where person_id = any(\(pupils)) and coalesce(until_on >= \(day), true)
            ) claim join programme_group g on g.id = claim.group_id join programme p on p.id = g.programme_id
            """
        ) { try SuspendedSeat.Claim(person: $0["person_id"], place: $0["group_id"], school: nil, title: $0["title"]) }
        try SuspendedSeat.suspend(claims, at: now, in: transaction)
        if try seatForPaidDays(pupils, at: now, in: transaction) { try GroupStates.tell(in: transaction, outbox: outbox) }
    }

    /// Returns the pupils who have a seat in a programme that has been kept long enough.
    static func due(at now: Date, in transaction: borrowing Transaction) throws -> [UUID] {
        try transaction.rows(
            "select distinct person_id from suspended_seat where school_id is null and \(SuspendedSeat.isDue(at: now))", as: UUID.self)
    }

    /// Ends a pupil's contracts as of the day on which he left, withdraws his applications, and returns how many seats that frees.
    static func release(_ pupil: UUID, at now: Date, in transaction: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        let isDue: SQL = "person_id = \(pupil) and school_id is null and \(SuspendedSeat.isDue(at: now))"
        let organisations: [UUID] = try transaction.rows(
            """
            select distinct p.organisation_id from programme_group g join programme p on p.id = g.programme_id
            where g.id in (select place_id from suspended_seat where \(isDue)) order by 1
            """, as: UUID.self)
        for organisation in organisations { try StudyGroups.lock(organisation, in: transaction) }
        let seats: [SuspendedSeat] = try SuspendedSeat.locked(isDue, in: transaction)
        for seat in seats { try release(seat, at: now, in: transaction) }
        _ = try seatForPaidDays([pupil], at: now, in: transaction)
        try EnrolmentStates.tell(in: transaction, outbox: outbox)
        return seats.count
    }

    private static func release(_ seat: SuspendedSeat, at now: Date, in transaction: borrowing Transaction) throws {
        let isHis: SQL = "person_id = \(seat.personID) and group_id = \(seat.placeID)"
        let hadPlace: Bool? = try transaction.first("select exists (select from interrupted_member where \(isHis))", as: Bool.self)
        let contracts: [StudyContract] = try StudyContract.found(
            "c.person_id = \(seat.personID) and c.group_id = \(seat.placeID) and c.closed_on is null and c.ends_on >= \(seat.leftOn)",
            in: transaction)
        for contract in contracts {
            // A certificate pays for the month in which a contract ends, and a pupil who left on the first has no day in that month.
            let isBeforeMonth: Bool = contract.funding != nil && seat.leftOn.day == 1
            try CloseContract(contract.id, because: .pupilLeft).run(on: seat.leftOn - (isBeforeMonth ? 1 : 0), at: now, in: transaction)
        }
        let withdrawn: Int = try transaction.execute(
            "update study_application set state = 'withdrawn', decided_at = \(now) where \(isHis) and state = 'filed'")
        if try GroupPeople.leave(seat.personID, seat.placeID, from: seat.leftOn, in: transaction) {
            try GroupStates.changed([seat.placeID], in: transaction)
        }
        try seat.release(isLost: hadPlace == true || !contracts.isEmpty || withdrawn > 0, in: transaction)
    }

    /// Seats pupils who are back for the rest of the month that their ended contracts have paid for, if a place is still free.
    private static func seatForPaidDays(_ pupils: [UUID], at now: Date, in transaction: borrowing Transaction) throws -> Bool {
        let paid: [StudyContract] = try StudyContract.found(
            """
            c.person_id = any(\(pupils)) and c.failure = \(ContractFailure.pupilLeft.rawValue)
                and c.last_on >= \(SchoolZone.moscow.day(of: now) - 1) and not exists (
                    select from study_group_member m
                    where m.group_id = c.group_id and m.person_id = c.person_id and coalesce(m.until_on >= c.last_on, true))
            """, in: transaction)
        var changed: Set<UUID> = []
        for contract in paid {
            let today: Day = try Directory.zone(of: contract.organisationID, in: transaction).day(of: now)
            guard let last = contract.term.lastOn, today <= last, try Directory.child(contract.childID, in: transaction)?.hasLeft == false
            else { continue }
            try StudyGroups.lock(contract.organisationID, in: transaction)
            guard let group = try ProgrammeGroup.one(contract.groupID, on: today, in: transaction), group.taken < group.places else {
                continue
            }
            _ = try GroupPeople.join(contract.childID, group.id, from: today, in: transaction)
            _ = try GroupPeople.leave(contract.childID, group.id, from: last + 1, in: transaction)
            changed.insert(group.id)
        }
        try GroupStates.changed(changed, in: transaction)
        return !changed.isEmpty
    }
}
