import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension AdvisoryLock {
    /// Orders the loading and sending of one school's lists of opening balances.
    static let openingLists: AdvisoryLock = AdvisoryLock("opening lists")
}

/// A list of the balances that pupils had in the school's former system. It is a draft until the head sends it (IN-1).
struct OpeningList: Sendable, Record {
    struct Row: Sendable, Record {
        let listID: UUID
        let line: Int
        /// Nil for a row that is set aside.
        let personID: UUID?
        /// Empty for a row that has its pupil, and after ``SweepSetAsideNames`` has blanked it.
        let name: String
        let className: String
        let formerNumber: String?
        let amount: Money
    }

    let id: UUID
    let school: UUID
    let loadedBy: UUID
    /// The act's day and the moment of sending; nil for a draft.
    let day: Day?
    let sentAt: Date?
    /// Nil until the accountant has decided.
    let isConfirmed: Bool?
    private(set) var rows: [Row] = []

    var total: Money { rows.map(\.amount).total }
    var setAside: [Row] { rows.filter { $0.personID == nil } }

    /// Whether it is sent and not declined.
    var stands: Bool { sentAt != nil && isConfirmed != false }

    /// Nil for a draft.
    var event: OpeningListSent? {
        guard let day, let sentAt else { return nil }
        let balances: [OpeningListSent.Balance] = rows.compactMap { row in
            row.personID.map { OpeningListSent.Balance(personID: $0, amount: row.amount, formerNumber: row.formerNumber) }
        }
        return OpeningListSent(
            listID: id, schoolID: school, day: day, balances: balances, setAside: setAside.map(\.amount).total,
            setAsideNumbers: setAside.compactMap(\.formerNumber), sentBy: loadedBy, sentAt: sentAt)
    }

    init(row: DatabaseRow) throws {
        id = try row["id"]
        school = try row["school_id"]
        loadedBy = try row["loaded_by"]
        day = try row["day"]
        sentAt = try row["sent_at"]
        isConfirmed = try row["is_confirmed"]
    }

    /// Returns a school's lists, the newest first.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [OpeningList] {
        try all(where: "school_id = \(school) order by loaded_at desc, id desc", in: tx)
    }

    /// Returns a page of the sent lists, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [OpeningListSent] {
        try all(where: "sent_at is not null and \(page.rows(by: "id"))", in: tx).compactMap(\.event)
    }

    static let hearing: Hearing = Hearing(
        queue: "canteen.opening-balances",
        [.each(OpeningReviewChanged.self) { heard, tx, _ in try remember(heard.event, version: heard.version, in: tx) }])

    /// Stores what the accountant has decided.
    static func remember(_ review: OpeningReviewChanged, version: Int64, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update opening_list set is_confirmed = \(review.decision?.isConfirmed), review_version = \(version),
                day = \(review.day), sent_at = \(review.sentAt)
            where id = \(review.listID) and review_version < \(version)
            """)
    }

    private static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [OpeningList] {
        let lists: [OpeningList] = try tx.records(
            "select id, school_id, loaded_by, day, sent_at, is_confirmed from opening_list where \(condition)", as: OpeningList.self)
        guard !lists.isEmpty else { return [] }
        let rows: [Row] = try tx.records(
            """
            select list_id, line, person_id, name, class_name, former_number, amount_kopecks
            from opening_row where list_id = any(\(lists.map(\.id))) order by list_id, line
            """, as: Row.self)
        let ofList: [UUID: [Row]] = Dictionary(grouping: rows, by: \.listID)
        return lists.map { list in
            var whole: OpeningList = list
            whole.rows = ofList[list.id] ?? []
            return whole
        }
    }
}

extension OpeningList.Row {
    init(row: DatabaseRow) throws {
        try self.init(
            listID: row["list_id"], line: row["line"], personID: row["person_id"], name: row["name"], className: row["class_name"],
            formerNumber: row["former_number"], amount: row["amount_kopecks"])
    }
}
