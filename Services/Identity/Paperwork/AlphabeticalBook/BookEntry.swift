import Events
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// A pupil's row in a school's alphabetical book (MV-2). It says nothing of where he learns now, if that is another school.
struct BookEntry: Sendable {
    let file: FileNumber
    let personID: UUID
    let name: PersonName
    let formerNames: [String]
    let gender: Gender
    let birthDate: Day?
    let address: String?
    let isProvisional: Bool
    let isPresent: Bool
    /// Whether an order of this school can re-admit the pupil.
    let mayReturn: Bool
    /// The pupil's present class, or the last one at this school.
    let className: ClassName?
    /// The day of admission; nil if the pupil came before the records began.
    let cameOn: Day?
    let cameBy: SignedPaper?
    let cameFrom: String?
    let leftOn: Day?
    let leftBy: SignedPaper?
    let reason: LeavingReason?
    let wentTo: String?

    /// Returns the school's entries, sorted by letter and number.
    ///
    /// `condition` may refer to the entry as `b` and to the pupil as `p`.
    static func all(of school: UUID, where condition: SQL = "true", in tx: borrowing Transaction) throws -> [BookEntry] {
        try tx.records(
            """
            select b.letter as file_letter, b.number as file_number, b.address, b.is_provisional, p.id, p.surname, p.given_name, p.patronymic,
                p.gender, p.birth_on, coalesce(not u.ended, false) as is_present, k.grade, k.letter,
                \(FormerNames.listed(at: [school])) as former_names,
                coalesce(u.ended and p.surname <> \(ErasedName.surname), false) as may_return,
                case when s.first_end is not null then s.first_on else coalesce(u.since_on, c.effective_on) end as came_on,
                co.number as came_number, co.signed_on as came_signed_on, c.elsewhere as came_from,
                case when u.ended is not false then coalesce(w.effective_on, s.last_on + 1) end as left_on,
                wo.number as left_number, wo.signed_on as left_signed_on, w.reason, w.elsewhere as went_to
            from book_entry b join person p on p.id = b.person_id
                left join pupil u on u.person_id = p.id and u.school_id = b.school_id
                cross join lateral (
                    select (array_agg(x.from_on order by x.until_on))[1] as first_on, min(x.until_on) as first_end, max(x.until_on) as last_on,
                        (array_agg(x.class_id order by x.until_on desc))[1] as class_id
                    from past_class x where x.person_id = p.id and x.school_id = b.school_id) s
                left join \(SQL.classes(of: school)) k on k.id = coalesce(u.class_id, s.class_id)
                left join lateral (
                    select l.effective_on, l.order_id, l.elsewhere from order_line l
                    where l.person_id = p.id and l.school_id = b.school_id and l.state = 'done' and l.kind = 'enrolment'
                        and (s.first_end is null or l.effective_on <= s.first_end)
                    order by l.effective_on, l.done_at limit 1) c on true
                left join pupil_order co on co.id = c.order_id
                left join lateral (
                    select l.effective_on, l.order_id, l.elsewhere, l.reason from order_line l
                    where l.person_id = p.id and l.school_id = b.school_id and l.state = 'done' and l.kind in ('leaving', 'graduation')
                        and u.ended is not false and (s.last_on is null or l.effective_on > s.last_on)
                    order by l.effective_on desc, l.done_at desc limit 1) w on true
                left join pupil_order wo on wo.id = w.order_id
            where b.school_id = \(school) and \(condition) order by \(SQL.nameOrder(text: "b.letter")), b.number
            """
        ) { row in
            try BookEntry(
                file: FileNumber(letter: row["file_letter"], number: row["file_number"]), personID: row["id"], name: row.name(),
                formerNames: row["former_names"],
                gender: Gender(rawValue: row["gender"]) ?? .female, birthDate: row["birth_on"], address: row["address"],
                isProvisional: row["is_provisional"], isPresent: row["is_present"], mayReturn: row["may_return"],
                className: row.optionalClassName(), cameOn: row["came_on"],
                cameBy: SignedPaper(row["came_number"], on: row["came_signed_on"]), cameFrom: row["came_from"], leftOn: row["left_on"],
                leftBy: SignedPaper(row["left_number"], on: row["left_signed_on"]),
                reason: row["reason", as: String?.self].flatMap(LeavingReason.init(rawValue:)), wentTo: row["went_to"])
        }
    }

    /// The titles of ``cells(_:)``. The first ones are those that ``BookList`` reads.
    static func titles(_ visit: Visit) -> [String] {
        [
            visit.tr("Personal file"), visit.tr("Pupil"), visit.tr("Gender"), visit.tr("Born"), visit.tr("Home address"), visit.tr("Class"),
            visit.tr("Came on"), visit.tr("Order of admission, from where"), visit.tr("Day of leaving"), visit.tr("Order of withdrawal"),
            visit.tr("Reason, to where"), visit.tr("Former names"),
        ]
    }

    func cells(_ visit: Visit) -> [TableCell] {
        func text(_ parts: String?...) -> TableCell { .text(parts.compactMap(\.self).joined(separator: "; ")) }
        func day(_ day: Day?) -> TableCell { day.map(TableCell.day) ?? .empty }
        func order(_ paper: SignedPaper?) -> String? { paper.map { visit.tr("№ %@ of %@", $0.number, visit.fullDate($0.day)) } }
        return [
            text(file.description), text(name.full), text(gender == .female ? visit.tr("fem.") : visit.tr("masc.")), day(birthDate),
            text(address), text(className?.compact), day(cameOn), text(order(cameBy), cameFrom), day(leftOn), text(order(leftBy)),
            text(reason.map { visit.tr($0.title) }, wentTo), .text(formerNames.joined(separator: ", ")),
        ]
    }

    /// Returns the whole book of the school in the request's path, as a printable document.
    static func paper(_ visit: Visit, in tx: borrowing Transaction) throws -> Paper {
        let school = try SchoolOfOrders(visit, in: tx)
        let narrow: Set = [0, 2, 3, 5, 6, 8]
        let columns = titles(visit).enumerated().map { TableColumn($1, narrow.contains($0) ? .mark : .text) }
        let rows = try all(of: school.id, in: tx).map { TableRow($0.cells(visit)) }
        let table = DataTable(name: visit.tr("Alphabetical book"), columns: columns, rows: rows, repeatedColumns: 2)
        let signature = Paper.Signature(visit.tr("Head of the school"), name: school.director?.initials ?? "")
        return Paper(
            title: visit.tr("Alphabetical book"), school: school.name, period: visit.tr("All years of the school"), asOf: visit.today,
            parts: [.init(orientation: .landscape, blocks: [.table(table)], signatures: [signature])])
    }

    /// Keeps others from taking numbers of a school until the transaction ends, as `enter_in_book` does.
    static func lock(_ school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(current_schema() || ' book ' || \(school)::uuid, 0))")
    }
}
