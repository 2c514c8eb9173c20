import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Tables

/// Writes a school year as OneRoster 1.2 bulk files (EX-4 to EX-6).
/// A subject becomes a course, a group a class, a work a line item, and a mark a result.
/// A class of the school is a homeroom.
struct OneRosterWriter {
    private typealias Extra = OneRosterFile.Extra

    let year: ExportedYear

    /// Writes the CSV files of the ZIP. A file without rows is left out, as the standard requires.
    private struct Files {
        let zip: ZipWriter
        private(set) var written: Set<OneRosterFile> = []

        /// Appends rows, each keyed by column name, to a file; columns that a row omits stay empty.
        mutating func add(_ rows: [[String: String]], to file: OneRosterFile) throws {
            let columns = Self.columns(of: file)
            try add(cells: rows.map { row in columns.map { row[$0] ?? "" } }, to: file)
        }

        mutating func add(cells rows: [[String]], to file: OneRosterFile) throws {
            guard !rows.isEmpty else { return }
            var csv = CSV(.plain, columns: Self.columns(of: file))
            let header = csv.take()
            if written.insert(file).inserted { try zip.add(file.name, header) }
            for row in rows { csv.add(row.map(Self.oneLine)) }
            try zip.append(csv.take(), to: file.name)
        }

        private static func columns(of file: OneRosterFile) -> [String] {
            file.columns + (file == .classes ? [GroupList.purposeColumn] : [])
        }

        /// The standard allows no line break within a field.
        private static func oneLine(_ cell: String) -> String {
            guard cell.utf8.contains(where: { $0 == 10 || $0 == 13 }) else { return cell }
            return cell.split(whereSeparator: \.isNewline).joined(separator: " ")
        }
    }

    private var schoolID: String { year.school.id.text }
    private var yearID: String { id("year") }

    /// Returns an identifier derived from the school, the year and the name, so it is the same in every export.
    private func id(_ name: String) -> String { UUID.derived(from: year.school.id, "oneroster \(year.year) \(name)").text }

    private func id(of term: SchoolCalendar.Term) -> String { id("term \(term.starts) \(term.grades) \(term.name)") }

    /// Returns the `endDate` of what has this last day: the standard's is exclusive.
    private static func end(after last: Day?) -> String { last.map { ($0 + 1).iso } ?? "" }

    /// Writes the year's OneRoster files into the ZIP.
    ///
    /// - Parameter progress: called with the completed fraction, up to 1.
    /// - Returns: the number of marks written.
    func write(to zip: ZipWriter, withMarks: Bool, in tx: borrowing Transaction, progress: (Double) -> Void) throws -> Int {
        var files = Files(zip: zip)
        let people = year.people.values.sortedByName { NameOrder($0.name, id: $0.id) }
        let subjects = Set(year.groups.map(\.subject)).sorted()
        try files.add([["sourcedId": schoolID, "name": year.school.name, "type": "school"]], to: .orgs)
        try files.add(sessions, to: .academicSessions)
        try files.add(subjects.map(course) + (year.homerooms.isEmpty ? [] : [homeroomCourse]), to: .courses)
        try files.add(year.groups.map(schoolClass) + year.homerooms.map(homeroom), to: .classes)
        try files.add(people.map(user), to: .users)
        try files.add(people.flatMap(roles), to: .roles)
        try files.add(people.compactMap(demographics), to: .demographics)
        var marks = 0
        var categories: Set<String> = []
        let pupils = Set(people.filter { $0.stay != nil }.map(\.id.text))
        for (done, group) in year.groups.enumerated() {
            try files.add(enrollments(in: group.id, group.teachers, group.pupils), to: .enrollments)
            if withMarks { marks += try writeMarks(of: group, pupils, to: &files, noting: &categories, in: tx) }
            progress(Double(done + 1) / Double(year.groups.count))
        }
        for homeroom in year.homerooms {
            var rows: [[String: String]] = enrollments(in: homeroom.id, homeroom.teachers, homeroom.pupils)
            if !homeroom.teachers.isEmpty { rows[0]["primary"] = "true" }
            try files.add(rows, to: .enrollments)
        }
        try files.add(categories.sorted().map { ["sourcedId": id("category \($0)"), "title": $0] }, to: .categories)
        let manifest = CSV(.plain, columns: OneRosterFile.manifestColumns, rows: OneRosterFile.manifest(bulk: files.written))
        try zip.add(OneRosterFile.manifestName, manifest.data)
        return marks
    }

    // MARK: The year, subjects and groups

    private var sessions: [[String: String]] {
        // OneRoster calls a school year by the year in which it ends.
        let ending = "\(year.year + 1)"
        let whole = [
            "sourcedId": yearID, "title": "\(year.year)/\(ending)", "type": "schoolYear", "startDate": year.days.lowerBound.iso,
            "endDate": Self.end(after: year.days.upperBound), "schoolYear": ending,
        ]
        var seen: Set<String> = []
        return [whole]
            + year.terms.filter { seen.insert(id(of: $0)).inserted }.map { term in
                [
                    "sourcedId": id(of: term), "title": term.name, "type": "term", "startDate": term.starts.iso,
                    "endDate": Self.end(after: term.ends), "parentSourcedId": yearID, "schoolYear": ending,
                ]
            }
    }

    private func course(_ subject: String) -> [String: String] {
        ["sourcedId": id("course \(subject)"), "schoolYearSourcedId": yearID, "title": subject, "orgSourcedId": schoolID]
    }

    /// Every class of the standard needs a course, so the homerooms share one.
    private var homeroomCourse: [String: String] {
        ["sourcedId": id("homerooms"), "schoolYearSourcedId": yearID, "title": "Класс", "orgSourcedId": schoolID]
    }

    private func homeroom(_ homeroom: ExportedYear.Homeroom) -> [String: String] {
        [
            "sourcedId": homeroom.id.text, "title": homeroom.name.compact,
            "grades": Self.grade(homeroom.name), "courseSourcedId": id("homerooms"), "classType": "homeroom",
            "schoolSourcedId": schoolID, "termSourcedIds": yearID,
        ]
    }

    private func schoolClass(_ group: ExportedYear.Group) -> [String: String] {
        let classes = group.classIDs.compactMap { year.classNames[$0] }.sorted()
        let home = classes.map(\.compact).joined(separator: ", ")
        let title = [group.subject, group.kind == .subgroup ? home : "", group.title == group.subject ? "" : group.title]
        return [
            "sourcedId": group.id.text, "title": title.filter { !$0.isEmpty }.joined(separator: ", "),
            "grades": Set(classes.map(Self.grade)).sorted().joined(separator: ","), "courseSourcedId": id("course \(group.subject)"),
            "classType": "scheduled", "schoolSourcedId": schoolID, "termSourcedIds": yearID, Extra.kind: group.kind.rawValue,
            Extra.group: group.title, Extra.classes: classes.map(\.compact).joined(separator: ","),
            GroupList.purposeColumn: group.purpose?.rawValue ?? "",
        ]
    }

    private static func grade(_ name: ClassName) -> String { name.grade < 10 ? "0\(name.grade)" : "\(name.grade)" }

    /// Returns the enrollments of a group or a homeroom, the teachers first.
    private func enrollments(
        in place: UUID, _ teachers: [ExportedYear.Span], _ pupils: [ExportedYear.Span]
    ) -> [[String: String]] {
        let isOver = year.days.upperBound < year.today
        var seen: Set<String> = []
        func rows(_ spans: [ExportedYear.Span], as role: String) -> [[String: String]] {
            spans.compactMap { span in
                let own = UUID.derived(
                    from: place, "\(role) \(span.person.text) \(span.from?.iso ?? "") \(span.until?.iso ?? "")"
                ).text
                guard seen.insert(own).inserted else { return nil }
                let ends = [span.until, isOver ? year.days.upperBound : nil, role == "teacher" ? year.formerTeachers[span.person] : nil]
                let until = ends.compactMap(\.self).min().map { max($0, span.from ?? $0) }
                return [
                    "sourcedId": own, "classSourcedId": place.text, "schoolSourcedId": schoolID,
                    "userSourcedId": span.person.text,
                    "role": role, "beginDate": span.from?.iso ?? "", "endDate": Self.end(after: until),
                ]
            }
        }
        return rows(teachers, as: "teacher") + rows(pupils, as: "student")
    }

    // MARK: People

    /// Returns a person's row of `users.csv`.
    /// The required `username` is the person's identifier, because a real login is half of the credentials.
    private func user(_ person: ExportedYear.Person) -> [String: String] {
        let schoolClass = person.stay.flatMap { year.classNames[$0.classID] }
        let isHere = person.leftOn == nil || !person.posts.isEmpty || !person.children.isEmpty
        return [
            "sourcedId": person.id.text, "enabledUser": "\(isHere)", "username": person.id.text, "givenName": person.name.given,
            "familyName": person.name.surname, "middleName": person.name.patronymic ?? "", "identifier": person.number ?? "",
            "agentSourcedIds": (person.parents + person.children).map(\.text).joined(separator: ","),
            "grades": schoolClass.map(Self.grade) ?? "", "primaryOrgSourcedId": schoolID, Extra.schoolClass: schoolClass?.compact ?? "",
            Extra.birthDate: person.birthDate?.iso ?? "", Extra.sex: person.gender?.rawValue ?? "",
        ]
    }

    /// Returns a person's row of `demographics.csv`; nil if the school knows neither fact.
    private func demographics(_ person: ExportedYear.Person) -> [String: String]? {
        guard person.birthDate != nil || person.gender != nil else { return nil }
        return [
            "sourcedId": person.id.text, "birthDate": person.birthDate?.iso ?? "", "sex": person.gender?.rawValue ?? "",
        ]
    }

    private func roles(_ person: ExportedYear.Person) -> [[String: String]] {
        var rows: [[String: String]] = person.posts.map { role, schoolClass in
            [
                "role": Self.word(for: role), Extra.role: role.rawValue,
                Extra.schoolClass: schoolClass.flatMap { year.classNames[$0]?.compact } ?? "",
            ]
        }
        if person.stay != nil { rows.append(["role": "student", "endDate": Self.end(after: person.leftOn)]) }
        if !person.children.isEmpty { rows.append(["role": "guardian"]) }
        if let last = year.formerTeachers[person.id] {
            rows.append(["role": "teacher", "endDate": Self.end(after: last)])
        }
        return rows.enumerated().map { place, row in
            let name = ["role", Extra.role, Extra.schoolClass].map { row[$0] ?? "" }.joined(separator: " ")
            let common = [
                "sourcedId": UUID.derived(from: person.id, "\(schoolID) \(name)").text, "userSourcedId": person.id.text,
                "roleType": place == 0 ? "primary" : "secondary", "orgSourcedId": schoolID,
            ]
            return row.merging(common) { own, _ in own }
        }
    }

    private static func word(for role: Role) -> String {
        switch role {
        case .subjectTeacher, .classTeacher: "teacher"
        case .director: "principal"
        case .deputyHead, .secretary: "siteAdministrator"
        case .curator, .operatorOfSystem: "systemAdministrator"
        case .psychologist, .socialPedagogue: "counselor"
        case .tutor: "aide"
        default: "ext:\(role.rawValue)"
        }
    }

    // MARK: Marks

    /// Writes one group's works and marks, and returns the number of marks.
    /// Only one gradebook's marks are in memory at a time.
    private func writeMarks(
        of group: ExportedYear.Group, _ pupils: Set<String>, to files: inout Files, noting categories: inout Set<String>,
        in tx: borrowing Transaction
    ) throws -> Int {
        let isOfGroup: SQL =
            group.kind == .wholeClass
            ? "lesson.class_id = \(group.place) and lesson.group_id is null and lesson.subject = \(group.subject)"
            : "(lesson.group_id = \(group.place) or lesson.class_id = \(group.place))"
        let classID = group.id.text
        let grade = group.classIDs.first.flatMap { year.classNames[$0]?.grade }
        var works: [[String: String]] = []
        var last: (lesson: UUID, place: Int, id: String)?
        let results: [[String]] = try tx.records(
            """
            select mark.id::text as id, mark.lesson_id, mark.place, mark.person_id::text as pupil, mark.value, mark.shown, mark.comment,
                to_char(mark.given_at at time zone \(year.school.zone.identifier), 'YYYY-MM-DD') as given_on, lesson.day, lesson.topic,
                \(LessonWork.joinedTitle) as work
            from lesson join mark on mark.lesson_id = lesson.id \(LessonWork.joined)
            where \(isOfGroup) and lesson.day between \(year.days.lowerBound) and \(year.days.upperBound) and not mark.ended
            order by lesson.day, lesson.number, lesson.id, mark.place, mark.person_id, mark.part, mark.attempt
            """
        ) { row -> [String] in
            guard pupils.contains(try row["pupil", as: String.self]) else { return [] }
            let lesson = try row["lesson_id", as: UUID.self]
            let place = try row["place", as: Int.self]
            if last?.lesson != lesson || last?.place != place {
                let day = try row["day", as: Day.self]
                let title = try row["work", as: String?.self] ?? WorkKind.answer.title
                let category = WorkKind(of: title)?.title ?? "Другая работа"
                let term = year.calendar.term(on: day, grade: grade).flatMap { term in
                    year.terms.contains { $0.starts == term.starts && $0.grades == term.grades } ? id(of: term) : nil
                }
                let own = UUID.derived(from: lesson, "work \(place)").text
                last = (lesson, place, own)
                categories.insert(category)
                works.append([
                    "sourcedId": own, "title": title, "description": try row["topic", as: String?.self] ?? "", "assignDate": day.iso,
                    "dueDate": day.iso, "classSourcedId": classID, "categorySourcedId": id("category \(category)"),
                    "academicSessionSourcedId": term ?? yearID, "resultValueMin": "1", "resultValueMax": "5", "schoolSourcedId": schoolID,
                ])
            }
            let value: String = try row["value"]
            // In the order of the columns: a dictionary for each of a million marks would take most of the time.
            return try [
                row["id"], "", "", last?.id ?? "", row["pupil"], "fully graded", Int(value) == nil ? "" : value, row["given_on"],
                row["comment", as: String?.self] ?? "", row["shown", as: String?.self] ?? value, classID, "", "", "", "",
            ]
        }.filter { !$0.isEmpty }
        try files.add(works, to: .lineItems)
        try files.add(cells: results, to: .results)
        return results.count
    }
}
