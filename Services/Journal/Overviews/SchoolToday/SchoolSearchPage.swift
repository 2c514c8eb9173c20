import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where a program searches a school's gradebooks, teachers and pupils, and for what.
struct SchoolSearchForm: Encodable, Sendable, Equatable {
    let address: String
    let typed: String

    init(_ school: UUID, typed: String = "") {
        address = SchoolSearchPage.address(school, nil)
        self.typed = typed
    }
}

/// A gradebook or a person in a head's list.
struct FoundLink: Encodable, Sendable, Equatable {
    let title: String
    let detail: String
    /// How many period marks a gradebook lacks.
    var missing: String?
    let address: String
}

extension FoundLink {
    init(_ gradebook: SchoolGradebooks.Gradebook, detail: String, _ visit: Visit) {
        self.init(
            title: gradebook.title, detail: detail, missing: MissingResults.words(gradebook.missing, visit), address: gradebook.address)
    }
}

/// The gradebooks of a school that fit a text; for a program also the teachers and pupils.
struct SchoolSearchPage: Page {
    struct Part: Encodable, Sendable {
        let title: String
        let count: Int
        let list: FoldedList<FoundLink>
    }

    static let template = "school/search"
    let title: String
    let section = "school"
    let back: String
    let search: SchoolSearchForm
    let parts: [Part]
    /// The same search in the alphabetical book, which knows former names and leads to pupils' cards.
    let book: String?
    /// The same text in the staff's search.
    let everywhere: String
}

extension SchoolSearchPage {
    static let typed = Input.line("q", .tr("Gradebook, teacher or pupil"), maximumLength: 100)
    /// The maximum number of unfolded rows, in all parts together.
    private static let maximumShown = 20

    static func address(_ school: UUID, _ typed: String?) -> String {
        Routes.address("/journal/schools/{school}/search", school, query: ["q": typed])
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let typed = visit.query(Self.typed) ?? ""
        let read = try await database.read { try Reading(school, today: visit.today, in: $0) }
        let readings = SchoolQuery.readings(of: typed, classes: read.gradebooks.classes.map(\.name))
        let found = readings.lazy.map { read.found($0, visit) }.first { !$0.isEmpty } ?? []
        title = visit.tr("Search in the school")
        back = SchoolTodayPage.address(school)
        search = SchoolSearchForm(school, typed: typed)
        everywhere = StaffSearch.address(typed)
        let kept: [SchoolRecord] = try await database.read {
            try Directory.schools(of: visit.viewer, .keepOrders, in: $0)
        }
        book = kept.first { $0.id == school }.map {
            Routes.address("/identity/schools/{school}/alphabetical-book", $0.id, query: ["q": typed])
        }
        parts = found.compactMap { title, rows in
            FoldedList(rows, shown: Self.maximumShown / found.count, visit).map { Part(title: title, count: rows.count, list: $0) }
        }
    }

    private struct Reading: Sendable {
        let school: UUID
        let gradebooks: SchoolGradebooks
        /// The teachers of the gradebooks, by ID.
        let people: [UUID: PersonRecord]
        let clubs: [GroupRecord]
        let teachers: [PersonRecord]
        let pupils: [ChildRecord]

        init(_ school: UUID, today: Day, in tx: borrowing Transaction) throws {
            self.school = school
            gradebooks = try SchoolGradebooks(
                SchoolTimetable.of(school: school, in: tx), Directory.classes(ofSchool: school, in: tx), today: today, in: tx)
            people = try Directory.people(gradebooks.teacherIDs.sorted(), in: tx)
            clubs = try Directory.groups(ofSchool: school, in: tx).filter { ClubLessons.kinds.contains($0.kind) }
            teachers = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: tx)
            pupils = try Directory.pupils(ofSchool: school, in: tx)
        }

        /// Returns the matching gradebooks, teachers and pupils as titled sections, leaving out empty ones.
        func found(_ query: SchoolQuery, _ visit: Visit) -> [(title: String, rows: [FoundLink])] {
            var all: [(String, [FoundLink])] = [(visit.tr("Gradebooks"), books(query, visit))]
            if visit.wantsJSON { all += [(visit.tr("Teachers"), staff(query)), (visit.tr("Pupils"), children(query))] }
            return all.filter { !$0.1.isEmpty }
        }

        private func books(_ query: SchoolQuery, _ visit: Visit) -> [FoundLink] {
            let ofClasses = gradebooks.all.compactMap { gradebook -> FoundLink? in
                // A teacher's name alone finds the teacher, whose page has the gradebooks.
                guard gradebook.classes.contains(where: { query.fits($0.name) }), query.grade != nil || query.isAny(in: gradebook.subject)
                else { return nil }
                let names = gradebook.teachers.compactMap { people[$0]?.name }
                guard query.isAll(in: ([gradebook.subject, gradebook.part?.title ?? ""] + names.map(\.surname)).joined(separator: " "))
                else {
                    return nil
                }
                let initials = names.sortedByName { NameOrder($0) }.map(\.initials)
                return FoundLink(gradebook, detail: initials.joined(separator: ", "), visit)
            }
            return (visit.keepsMarks(at: school) ? ofClasses : [])
                + clubs.filter { query.grade == nil && query.isAll(in: $0.title) }.map {
                    FoundLink(title: $0.title, detail: "", address: Routes.address("/journal/groups/{group}/journal", $0.id))
                }
        }

        private func staff(_ query: SchoolQuery) -> [FoundLink] {
            teachers.filter { query.grade == nil && query.isAll(in: $0.name.full) }.map { teacher in
                let subjects = Set(gradebooks.all.filter { $0.teachers.contains(teacher.id) }.map(\.subject)).sorted()
                return FoundLink(
                    title: teacher.name.full, detail: subjects.joined(separator: ", "),
                    address: TeacherPageAddress.of(teacher.id, at: school))
            }
        }

        /// Returns the matching pupils. A patronymic counts only in a full name: «иванов» does not find every Иванович.
        private func children(_ query: SchoolQuery) -> [FoundLink] {
            pupils.filter { query.fits($0.className) && query.isAll(in: query.words.count > 2 ? $0.name?.full ?? "" : $0.listedName) }.map {
                FoundLink(
                    title: $0.listedName, detail: $0.className?.text ?? "",
                    address: Routes.address("/journal/children/{child}/results", $0.id))
            }
        }
    }
}
