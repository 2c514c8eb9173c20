import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A list of opening balances that a head has sent from Canteen, with the accountant's decision (IN-1).
struct OpeningList: Sendable, Record {
    /// One pupil's balance beside what the books have.
    struct Line: Sendable, Record {
        let personID: UUID
        /// Nil until Ledger has heard of the pupil.
        let number: String?
        let formerNumber: String?
        let amount: Money
        /// The account's opening balance at this school so far.
        let known: Money?
        /// Whether a list that was sent later has set that balance.
        let isOutdated: Bool
        /// The account's latest opening balance at another school, unless it is zero.
        let elsewhere: (amount: Money, act: Day)?

        /// What confirming posts (IN-4).
        var difference: Money { isOutdated ? .zero : amount - (known ?? .zero) }

        init(row: DatabaseRow) throws {
            personID = try row["person_id"]
            number = try row["number"]
            formerNumber = try row["former_number"]
            amount = try row["amount"]
            known = try row["known"]
            isOutdated = try row["is_outdated"]
            elsewhere = try row["other_amount", as: Money?.self].map { try ($0, row["other_day", as: Day.self]) }
        }
    }

    let id: UUID
    let school: UUID
    let day: Day
    let total: Money
    let setAside: Money
    /// The rows that it sets aside, and the earlier ones that it posts; nil until Canteen has told them.
    let setAsideRows: [OpeningListSent.SetAsideRow]?
    /// Whether it corrects earlier lists without an act of its own.
    let isCorrection: Bool
    /// The rows that were paid out with the sums of this list.
    private let paidOut: [UUID]
    let sentBy: UUID
    let sentAt: Date
    let decision: OpeningReviewChanged.Decision?
    /// What its confirmation has added to all accounts, and on which day.
    let posted: Money
    let postedOn: Day?
    /// The former operator, if the accountant has said that he held the money.
    let formerOperator: BankParty?

    var review: OpeningReviewChanged {
        OpeningReviewChanged(
            listID: id, schoolID: school, day: day, total: total, sentBy: sentBy, sentAt: sentAt, decision: decision,
            paidOut: setAsideRows == nil ? nil : paidOut)
    }

    init(row: DatabaseRow) throws {
        id = try row["id"]
        school = try row["school_id"]
        day = try row["day"]
        total = try row["total"]
        setAside = try row["set_aside"]
        setAsideRows = try row["set_aside_rows", as: JSON<[OpeningListSent.SetAsideRow]>?.self]?.value
        isCorrection = try row["is_correction"]
        paidOut = try row["paid_out"]
        sentBy = try row["sent_by"]
        sentAt = try row["sent_at"]
        decision = try row["is_confirmed", as: Bool?.self].map {
            try OpeningReviewChanged.Decision(isConfirmed: $0, by: row["decided_by"], at: row["decided_at"])
        }
        posted = try row["posted"]
        postedOn = try row["posted_on"]
        formerOperator = try row["operator", as: JSON<BankParty>?.self]?.value
    }

    /// Returns the lines in the order of their accounts' numbers, so that the order of names in the file does not show.
    func lines(in tx: borrowing Transaction) throws -> [Line] {
        try tx.records(
            """
            select l.person_id, m.number, l.former_number, l.amount, b.amount as known,
                coalesce(b.sent_at > \(sentAt), false) as is_outdated, other.amount as other_amount, other.day as other_day
            from opening_line l
            left join lateral (select id, number from meals_account where person_id = l.person_id offset 0) m on true
            left join lateral (
                select amount, sent_at from opening_balance where account_id = m.id and school_id = \(school) offset 0
            ) b on true
            left join lateral (
                select amount, day from opening_balance where account_id = m.id and school_id <> \(school) and amount <> 0
                order by day desc, school_id limit 1
            ) other on true
            where l.list_id = \(id) order by m.number, l.person_id
            """, as: Line.self)
    }

    /// Returns its former numbers that several accounts of the school will have once it is confirmed (IN-5).
    func sharedNumbers(in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            """
            with listed as (
                select m.id, l.former_number from opening_line l
                cross join lateral (select id from meals_account where person_id = l.person_id offset 0) m
                where l.list_id = \(id) and l.former_number is not null and not exists (
                    select from opening_line later
                    cross join lateral (select school_id, sent_at, is_confirmed from opening_list where id = later.list_id offset 0) o
                    where later.person_id = l.person_id and later.former_number is not null
                        and o.school_id = \(school) and o.is_confirmed and o.sent_at > \(sentAt) offset 0)
            )
            select min(former_number) filter (where is_listed) from (
                select former_number, true as is_listed from listed
                union all
                select former_number, false from opening_balance where school_id = \(school) and account_id not in (select id from listed)
            ) numbers
            group by ltrim(former_number, '0') having count(*) > 1 and bool_or(is_listed) order by 1
            """, as: String.self)
    }

    /// Returns a school's lists in the order in which they were sent.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [OpeningList] {
        try all(where: "school_id = \(school) order by sent_at, id", in: tx)
    }

    /// Returns a page of all reviews, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [OpeningReviewChanged] {
        try all(where: page.rows(by: "id"), in: tx).map(\.review)
    }

    static func publish(_ id: UUID, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        for list in try all(where: "id = \(id)", in: tx) { try outbox.publish(list.review, in: tx) }
    }

    private static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [OpeningList] {
        try tx.records(
            """
            select id, school_id, day, total, set_aside, sent_by, sent_at, is_confirmed, decided_by, decided_at, posted, posted_on, operator,
                set_aside_rows, is_correction, array(
                    select row_id from set_aside_payout p
                    where p.school_id = o.school_id and p.list_id = o.id and p.confirmed_at is not null order by 1) as paid_out
            from opening_list o where \(condition)
            """, as: OpeningList.self)
    }
}

extension [OpeningList] {
    /// The confirmed lists in the order of their confirmations. The last one says who held the money of all.
    var confirmed: [OpeningList] {
        filter { $0.decision?.isConfirmed == true }
            .sorted { ($0.decision?.at ?? $0.sentAt, $0.sentAt) < ($1.decision?.at ?? $1.sentAt, $1.sentAt) }
    }
}
