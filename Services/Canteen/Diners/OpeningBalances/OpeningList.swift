import Directory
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
        /// Empty for a row that has its pupil, and once it is blanked.
        let name: String
        let className: String
        let formerNumber: String?
        let amount: Money
        /// Names a set-aside row in every list that repeats, corrects or posts it. See ``SetAsideRows``.
        let asideID: UUID?
    }

    let id: UUID
    let school: UUID
    let loadedBy: UUID
    /// The act's day and the moment of sending; nil for a draft.
    let day: Day?
    let sentAt: Date?
    /// Nil until the accountant has decided.
    let isConfirmed: Bool?
    /// Whether it was sent without an act of its own.
    let isCorrection: Bool
    /// Whether its rows have their `asideID`.
    let isLinked: Bool
    /// Its set-aside rows that are paid out; nil until Ledger knows its rows.
    let paidOut: [UUID]?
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
        let aside: [OpeningListSent.SetAsideRow] = rows.compactMap { row in
            row.asideID.map { .init(id: $0, amount: row.amount, formerNumber: row.formerNumber, isPosted: row.personID != nil) }
        }
        return OpeningListSent(
            listID: id, schoolID: school, day: day, balances: balances, setAside: setAside.map(\.amount).total,
            setAsideNumbers: setAside.compactMap(\.formerNumber), setAsideRows: isLinked ? aside : nil, isCorrection: isCorrection,
            sentBy: loadedBy, sentAt: sentAt)
    }

    init(row: DatabaseRow) throws {
        id = try row["id"]
        school = try row["school_id"]
        loadedBy = try row["loaded_by"]
        day = try row["day"]
        sentAt = try row["sent_at"]
        isConfirmed = try row["is_confirmed"]
        isCorrection = try row["is_correction"]
        isLinked = try row["is_linked"]
        paidOut = try row["paid_out"]
    }

    /// Returns a school's lists, the newest first.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [OpeningList] {
        try all(where: "school_id = \(school) order by loaded_at desc, id desc", in: tx)
    }

    /// Takes ``AdvisoryLock/openingLists``, links the rows of the lists that were stored without links, and returns all lists.
    static func locked(of school: UUID, in tx: borrowing Transaction) throws -> [OpeningList] {
        try tx.lock(.openingLists, of: school)
        var lists: [OpeningList] = try all(of: school, in: tx)
        while let place = lists.lastIndex(where: { !$0.isLinked }) {
            try lists[place].link(to: SetAsideRows(Array(lists[(place + 1)...])), in: tx)
            lists = try all(of: school, in: tx)
        }
        return lists
    }

    /// Nobody can be asked about a stored list, so a likely row counts as the same only with the same sum.
    private func link(to earlier: SetAsideRows, in tx: borrowing Transaction) throws {
        let pupils: [ChildRecord] = try Directory.children(rows.compactMap(\.personID), in: tx)
        let names: [UUID: String] = pupils.reduce(into: [:]) { $0[$1.id] = $1.name?.full }
        let written: [SetAsideRows.Written] = rows.map { .init($0, name: $0.personID.flatMap { names[$0] } ?? $0.name) }
        let found: [UUID?] = earlier.ids(of: written) { row, place in row.amount == written[place].amount }
        let ids: [String] = zip(rows, found).map { $1?.text ?? ($0.personID == nil ? Self.asideID(of: $0.line, in: id).text : "") }
        try tx.execute(
            """
            update opening_row r set aside_id = new.id::uuid from unnest(\(rows.map(\.line)), \(ids)) as new (line, id)
            where r.list_id = \(id) and r.line = new.line and new.id <> ''
            """)
        try tx.execute("update opening_list set is_linked = true where id = \(id)")
        if isConfirmed == true { try Self.blankPostedNames(of: id, in: tx) }
    }

    /// Returns the identifier of a row that no earlier list has set aside.
    static func asideID(of line: Int, in list: UUID) -> UUID { .derived(from: list, "set aside \(line)") }

    /// Blanks the names in the set-aside rows of a school that meet a condition.
    static func blankNames(at school: SQL, where condition: SQL, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update opening_row set name = '', class_name = ''
            where person_id is null and list_id in (select id from opening_list where school_id = \(school)) and \(condition)
            """)
    }

    /// A posted row is listed no more, and an erasure of its pupil would not find its name.
    private static func blankPostedNames(of list: UUID, in tx: borrowing Transaction) throws {
        let school: SQL = "(select school_id from opening_list where id = \(list))"
        let isPosted: SQL = """
            name <> '' and aside_id in (
                select r.aside_id from opening_list o join opening_row r on r.list_id = o.id
                where o.school_id = \(school) and o.is_confirmed and r.person_id is not null)
            """
        try blankNames(at: school, where: isPosted, in: tx)
    }

    /// Returns a page of the sent lists, for republishing.
    static func told(_ page: KeysetPage, in tx: borrowing Transaction) throws -> [OpeningListSent] {
        let sent: SQL = "sent_at is not null and \(page.rows(by: "id"))"
        let schools: [UUID] = try tx.rows(
            "select distinct school_id from (select * from opening_list where \(sent)) page where not is_linked order by 1", as: UUID.self)
        for school in schools { _ = try locked(of: school, in: tx) }
        return try all(where: sent, in: tx).compactMap(\.event)
    }

    static let hearing: Hearing = Hearing(
        queue: "canteen.opening-balances",
        [.each(OpeningReviewChanged.self) { heard, tx, _ in try remember(heard.event, version: heard.version, in: tx) }])

    /// Stores what the accountant has decided. The same version comes again when Ledger learns the list's rows.
    static func remember(_ review: OpeningReviewChanged, version: Int64, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            update opening_list set is_confirmed = \(review.decision?.isConfirmed), review_version = \(version),
                day = \(review.day), sent_at = \(review.sentAt),
                paid_out = case when \(review.paidOut != nil) then \(review.paidOut ?? [])::uuid[] else paid_out end
            where id = \(review.listID) and review_version <= \(version)
            """)
        if review.decision?.isConfirmed == true { try blankPostedNames(of: review.listID, in: tx) }
    }

    private static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [OpeningList] {
        let lists: [OpeningList] = try tx.records(
            """
            select id, school_id, loaded_by, day, sent_at, is_confirmed, is_correction, is_linked, paid_out
            from opening_list where \(condition)
            """, as: OpeningList.self)
        guard !lists.isEmpty else { return [] }
        let rows: [Row] = try tx.records(
            """
            select list_id, line, person_id, name, class_name, former_number, amount_kopecks, aside_id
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
            formerNumber: row["former_number"], amount: row["amount_kopecks"], asideID: row["aside_id"])
    }
}
