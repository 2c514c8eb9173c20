import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's alphabetical book: one letter of it, or what a search finds.
struct BookPage: Page {
    static let template = "orders/book"
    static let search = Input.line("q", .tr("Name or number of the file"), maximumLength: 100).assisted(type: "search").or("")
    static let letter = Input.line("letter", maximumLength: 4)
    private static let limit = 200

    struct Entry: Encodable, Sendable {
        let file: String
        let name: String
        let address: String
        let who: String
        let homeAddress: String?
        let left: String?
        let formerly: String?
    }

    let title: String
    let section = "orders"
    let school: String
    let back: String
    let action: String
    let search: Field
    let letters: LinkRow
    let count: String
    let entries: [Entry]
    let files: [ProfileSafety.Link]
    /// Whether all numbers are provisional: the school has imported none from its paper book yet.
    let isProvisional: Bool

    init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit = form.visit
        let school = try SchoolOfOrders(visit, in: tx)
        (title, self.school, back, action) = (visit.tr("Alphabetical book"), school.name, school.orders, school.book)
        let renamed: SQL = Self.renamed(at: school.id)
        let known = try tx.rows(
            """
            select x.letter, bool_and(x.is_provisional) from (
                select letter, is_provisional from book_entry where school_id = \(school.id) and person_id is not null
                union all select letter, is_provisional from \(renamed) r) x
            where x.letter is not null
            group by x.letter order by \(SQL.nameOrder(text: "x.letter"))
            """, as: String.self, Bool.self)
        isProvisional = !known.isEmpty && known.allSatisfy(\.1)
        let text = visit.query(Self.search) ?? ""
        let letter = text.isEmpty ? visit.query(Self.letter)?.uppercased() ?? known.first?.0 : nil
        search = form.field(Self.search, text)
        letters = LinkRow(
            visit.tr("Letters of the book"),
            known.map { one, _ in
                let address = Routes.address("/identity/schools/{school}/alphabetical-book", school.id, query: ["letter": one])
                return LinkRow.Link(one, address, isCurrent: one == letter)
            })
        let isUnderLetter: SQL = """
            (b.letter = \(letter) or b.person_id = any(array(select person_id from \(renamed) r where letter = \(letter))))
            """
        let meant: SQL = text.isEmpty ? isUnderLetter : Self.condition(text, at: school.id)
        let found = try BookEntry.all(of: school.id, where: meant, in: tx)
        let shown = text.isEmpty ? found : Array(found.prefix(Self.limit))
        if shown.count < found.count {
            count = visit.tr("The first %@. Write more to find fewer.", "\(shown.count)")
        } else {
            count = found.isEmpty ? visit.tr("Nobody like that stands in the book.") : visit.trn(found.count, "%d pupil", "%d pupils")
        }
        entries = shown.map { entry in
            Entry(
                file: entry.file.description, name: entry.name.full,
                address: Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school.id, entry.personID),
                who: [entry.className?.text, entry.birthDate.map(visit.fullDate)].compactMap(\.self).joined(separator: ", "),
                homeAddress: entry.address, left: entry.absence(visit), formerly: visit.formerly(entry.formerNames))
        }
        files = [
            .init(
                title: visit.tr("The book as PDF"), address: Routes.address("/identity/schools/{school}/alphabetical-book.pdf", school.id)),
            .init(
                title: visit.tr("The book as XLSX"), address: Routes.address("/identity/schools/{school}/alphabetical-book.xlsx", school.id)
            ),
            .init(
                title: visit.tr("Load old numbers and addresses"),
                address: Routes.address("/identity/schools/{school}/book-lists", school.id)),
        ]
    }

    /// A subquery of the entries of pupils who had another name, with the letter of the new surname: they stand under it too.
    private static func renamed(at school: UUID) -> SQL {
        """
        (select e.person_id, e.is_provisional,
            upper(substring(n.search_name collate "und-x-icu" from '[[:alpha:]]')) collate "default" as letter
        from former_name f join person n on n.id = f.person_id
            join book_entry e on e.person_id = f.person_id and e.school_id = \(school)
        where f.school_ids && \([school])::uuid[])
        """
    }

    /// Returns the SQL condition that searches by a file number, with or without its letter, or by words of a name.
    private static func condition(_ text: String, at school: UUID) -> SQL {
        if let file = FileNumber(text, surname: "я") {
            let letters = text.filter(\.isLetter).uppercased()
            return "b.number = \(file.number) and (\(letters.isEmpty) or b.letter in (\(file.letter), \(letters)))"
        }
        return FindPeople.words(of: text).isEmpty ? "false" : FormerNames.isCalled(text, at: [school])
    }
}

/// The page of one pupil's entry in the book, with all movements at this school and links to new orders.
struct BookEntryPage: Page {
    static let template = "orders/entry"

    let title: String
    let section = "orders"
    let file: String
    let back: String
    let notice: String?
    let facts: [PersonPage.Fact]
    let acts: [ProfileSafety.Link]
    let lines: [LineRow]
    let action: String
    let number: Field
    let homeAddress: Field

    init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit = form.visit
        let id = try visit.uuid("person")
        let school = try SchoolOfOrders(visit, in: tx)
        guard let entry = try BookEntry.all(of: school.id, where: "b.person_id = \(id)", in: tx).first else { throw Problem.notFound }
        (title, file) = (entry.name.full, visit.tr("Personal file %@", entry.file.description))
        back = Routes.address("/identity/schools/{school}/alphabetical-book", school.id, query: ["letter": entry.file.letter])
        notice = visit.isAsked(.saved) ? visit.tr("The entry is saved.") : nil
        let facts: [(String, String?)] = [
            (visit.tr("Former names"), entry.formerNames.isEmpty ? nil : entry.formerNames.joined(separator: ", ")),
            (visit.tr("Gender"), entry.gender == .female ? visit.tr("female") : visit.tr("male")),
            (visit.tr("Born"), entry.birthDate.map(visit.fullDate)), (visit.tr("Class"), entry.className?.text),
            (visit.tr("Came on"), entry.cameOn.map(visit.fullDate)), (visit.tr("State"), entry.absence(visit)),
        ]
        self.facts = facts.compactMap { label, value in value.map { PersonPage.Fact(label: label, value: $0) } }
        var acts = entry.isPresent ? visit.movements(of: id, at: school.id) : []
        if entry.isPresent {
            let card: String = Routes.address("/identity/people/{person}", id)
            acts.insert(.init(title: visit.tr("The pupil's card"), address: card), at: 0)
        }
        if entry.leftOn != nil {
            acts.append(
                .init(
                    title: visit.tr("A leaver's papers"),
                    address: Routes.address("/journal/schools/{school}/leavers/{pupil}", school.id, id)))
        }
        if entry.mayReturn, let address = try ReturnPage.address(of: id, at: school.id, for: visit, in: tx) {
            acts.append(.init(title: visit.tr("Take the pupil back"), address: address))
        } else if entry.mayReturn {
            acts.append(.init(title: visit.tr("Admit again"), address: visit.newOrder(.enrolment, about: id, at: school.id)))
        }
        self.acts = acts
        lines = try ListedLine.all(of: school.id, where: "l.person_id = \(id)", in: tx).reversed().map {
            LineRow($0, visit, namesOrder: true)
        }
        action = Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school.id, id)
        number = form.field(
            CorrectEntry.inputs.file, entry.file.description, hint: visit.tr("Only to mend a slip: a new surname keeps the number."))
        homeAddress = form.field(CorrectEntry.inputs.address, entry.address)
    }
}

extension BookEntry {
    /// Returns the text that says since when the pupil is away; nil if the pupil still attends the school.
    fileprivate func absence(_ visit: Visit) -> String? {
        guard !isPresent else { return nil }
        return leftOn.map { visit.tr("away as of %@", visit.fullDate($0)) } ?? visit.tr("admission cancelled")
    }
}
