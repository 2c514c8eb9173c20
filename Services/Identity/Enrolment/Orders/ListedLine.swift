import Events
import Foundation
import Kernel
import Postgres
import Web

/// An order line with the pupil's name, the class names and the order's number, ready for display.
struct ListedLine: Sendable {
    let line: OrderLine
    /// The pupil's name as his order has it; the present one while the line waits for a number.
    let name: PersonName
    /// The pupil's present name, if that is another.
    let presentName: PersonName?
    let birthDate: Day?
    let from: ClassName?
    let to: ClassName?
    let order: SignedPaper?
    let fileNumber: String?

    /// Returns a school's lines, sorted by day and name.
    ///
    /// `condition` may refer to the line as `l` and to the pupil as `p`.
    static func all(of school: UUID, where condition: SQL, in tx: borrowing Transaction) throws -> [ListedLine] {
        try tx.records(
            """
            select l.id, l.school_id, l.person_id, l.kind, l.effective_on, l.from_class_id, l.to_class_id, l.reason, l.elsewhere, l.year,
                l.council_number, l.council_on, l.is_conditional, l.change_id, l.order_id, l.is_transfer, l.state, l.done_at,
                n.surname, n.given_name, n.patronymic, p.surname as present_surname, p.given_name as present_given,
                p.patronymic as present_patronymic, p.birth_on,
                f.grade as from_grade, f.letter as from_letter, t.grade, t.letter,
                o.number, o.signed_on, b.letter || '-' || b.number as file_number
            from order_line l join person p on p.id = l.person_id
                left join class f on f.id = l.from_class_id left join class t on t.id = l.to_class_id
                left join pupil_order o on o.id = l.order_id
                cross join lateral \(FormerNames.name(of: "p.id", at: "o.names_at")) n
                left join book_entry b on b.person_id = l.person_id and b.school_id = l.school_id
            where l.school_id = \(school) and \(condition)
            order by l.effective_on, \(SQL.nameOrder(of: "n")), l.done_at, l.id
            """
        ) { row in
            let name: PersonName = try row.name()
            let present = try PersonName(
                surname: row["present_surname"], given: row["present_given"], patronymic: row["present_patronymic"])
            return try ListedLine(
                line: OrderLine(row: row), name: name, presentName: present == name ? nil : present,
                birthDate: row["birth_on"],
                from: row.optionalClassName("from_grade", "from_letter"), to: row.optionalClassName(),
                order: SignedPaper(row["number"], on: row["signed_on"]), fileNumber: row["file_number"])
        }
    }

    /// The condition for lines that wait for a number. Nobody writes an order about somebody who was erased.
    static var waiting: SQL { "l.order_id is null and l.state in ('ahead', 'done') and p.surname <> \(ErasedName.surname)" }
}

/// A line on a page, for the partial `orders/line`.
struct LineRow: Encodable, Sendable {
    let id: UUID
    let name: String
    let address: String
    let kind: OrderKind
    /// «Перевод в другой класс с 12 октября 2026: 7 «А» → 7 «Б»».
    let what: String
    /// Reason, other school, order.
    let detail: String?
    let tag: Tag?
    /// The URL of a leaving pupil's documents in Journal.
    let papers: String?
    let isTicked: Bool

    /// - Parameter namesOrder: for a page that is not the order's own.
    init(_ listed: ListedLine, _ visit: Visit, namesOrder: Bool = false, isTicked: Bool = false) {
        let line = listed.line
        (id, name, kind, self.isTicked) = (line.id, listed.name.full, line.kind, isTicked)
        address = Routes.address("/identity/schools/{school}/order-lines/{line}", line.schoolID, line.id)
        let classes = [listed.from, listed.to == listed.from ? nil : listed.to].compactMap { $0?.text }.joined(separator: " → ")
        what =
            visit.tr("%@ as of %@", visit.tr(line.kind.title), visit.fullDate(line.effectiveOn)) + (classes.isEmpty ? "" : ": \(classes)")
        let details: [String?] = [
            line.isConditional ? visit.tr("with academic debts") : nil, line.reason.map { visit.tr($0.title) }, line.elsewhere,
            namesOrder ? listed.order.map(visit.orderName) : nil,
            namesOrder ? nil : listed.presentName.map { visit.tr("now %@", $0.full) },
        ]
        let known = details.compactMap(\.self)
        detail = known.isEmpty ? nil : known.joined(separator: " · ")
        switch line.state {
        case .cancelled: tag = .plain(visit.tr("line cancelled"))
        case .lapsed: tag = .alarm(visit.tr("not carried out"))
        case .ahead: tag = .wait(visit.tr("waits for its day"))
        case .done: tag = namesOrder && line.orderID == nil ? .wait(visit.tr("waits for a number")) : nil
        }
        // They are due within days of the order, also when its day lies ahead.
        let leaves = line.isLive && line.kind.endsStudies
        papers = leaves ? Routes.address("/journal/schools/{school}/leavers/{pupil}", line.schoolID, line.personID) : nil
    }
}

extension Visit {
    /// Formats a date with its year.
    func fullDate(_ day: Day) -> String { format.date(day, thisYear: 0) }

    /// «Приказ № 114-у от 12 октября 2026».
    func orderName(_ paper: SignedPaper) -> String { tr("Order № %@ of %@", paper.number, fullDate(paper.day)) }

    /// «ранее: Ветрова Анна Игоревна»; nil without former names.
    func formerly(_ names: [String]) -> String? {
        names.isEmpty ? nil : tr("formerly: %@", names.joined(separator: ", "))
    }

    /// What an order with lines of these kinds is about.
    func orderSubject(_ kinds: [OrderKind]) -> String {
        guard Set(kinds).count == 1, let kind = kinds.first else { return tr("On the movement of pupils") }
        switch kind {
        case .enrolment: return tr("On admission to the school")
        case .leaving: return tr("On withdrawal from the school")
        case .otherClass: return tr("On a move to another class")
        case .promotion: return tr("On promotion to the next grade")
        case .repeating: return tr("On repeating the year")
        case .graduation: return tr("On graduation")
        }
    }
}

/// The school whose orders or book a page shows.
struct SchoolOfOrders: Sendable {
    let id: UUID
    let name: String
    let director: PersonName?

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        let id = try visit.uuid("school")
        let found = try tx.record(
            """
            select s.name, d.surname, d.given_name, d.patronymic from school s
                left join lateral (
                    select p.surname, p.given_name, p.patronymic from role_held r join person p on p.id = r.person_id
                    where r.school_id = s.id and r.role = \(Role.director.rawValue) and not r.ended order by r.id limit 1) d on true
            where s.id = \(id)
            """
        ) { try (name: $0["name", as: String.self], director: $0.optionalName()) }
        guard let found else { throw Problem.notFound }
        (self.id, name, director) = (id, found.name, found.director)
    }

    var orders: String { Routes.address("/identity/schools/{school}/orders", id) }
    var letterhead: String { Routes.address("/identity/schools/{school}/letterhead", id) }
    var book: String { Routes.address("/identity/schools/{school}/alphabetical-book", id) }
}
