import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Lists
import Postgres
import Tables

/// The groups of an imported table, with its rows matched to the school's pupils and teachers.
struct ListedGroups {
    /// A row that puts one person into a group for a range of days.
    struct Entry {
        let line: Int
        let person: UUID
        let name: String
        let from: Day
        let until: Day?
    }

    struct Group {
        /// The key that identifies the group within the table: its code, or else its subject, title and classes.
        let code: String
        let subject: String
        let title: String
        let kind: GroupKind
        /// Nil for the default of its kind.
        let purpose: GroupPurpose?
        let classIDs: [UUID]
        let pupils: [Entry]
        let teachers: [Entry]
        let lines: [Int]
    }

    private(set) var groups: [Group] = []
    private(set) var bad: [ListOutcome.BadRow] = []
    private(set) var account = CellAccount()
    let classes: [ClassRecord]
    /// The day from which the import applies: today, or in the summer the first day of school.
    let day: Day

    private let pupils: [UUID: ChildRecord]
    private let pupilsByCode: [String: Somebody]
    private let teachersByCode: [String: Somebody]

    private typealias Somebody = (id: UUID, name: PersonName?)

    init(_ table: Table, school: UUID, today: Day, in tx: borrowing Transaction) throws {
        func index(_ people: [(Somebody, String?)]) -> [String: Somebody] {
            let codes = people.flatMap { person, number in [person.id.text, number].compactMap(\.self).map { ($0, person) } }
            return Dictionary(codes) { first, _ in first }
        }
        let children = try Directory.pupils(ofSchool: school, in: tx).filter { !$0.hasLeft }
        let staff = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: tx)
        pupils = Dictionary(children.map { ($0.id, $0) }) { first, _ in first }
        pupilsByCode = index(children.map { (($0.id, $0.name), $0.rosterNumber) })
        let numbers = try Directory.numbers(of: staff.map(\.id), at: school, in: tx)
        teachersByCode = index(staff.map { (($0.id, $0.name), numbers[$0.id]) })
        classes = try Directory.classes(ofSchool: school, in: tx)
        day = max(today, try SchoolCalendar.of(school: school, in: tx).firstDay(ofYearWith: today))

        let current = table.rows.filter { Day($0["until"]).map { $0 >= day } ?? true }
        if current.count < table.rows.count {
            account.guess(Sentence("Rows whose last day has passed are not loaded: %@.", "\(table.rows.count - current.count)"))
        }
        let byCode = Dictionary(grouping: current) { row in
            row["group_code"].isEmpty
                ? [row["subject"], row["group"], row["classes"]].map(\.foldedLine).joined(separator: "|") : row["group_code"]
        }
        for (code, rows) in byCode.sorted(by: { ($0.value.first?.line ?? 0) < ($1.value.first?.line ?? 0) }) { read(code, rows) }
    }

    mutating func refuse(_ lines: [Int], _ why: Sentence, subject: String? = nil) {
        bad += lines.map { ListOutcome.BadRow(line: $0, why: why, subject: subject) }
    }

    private mutating func read(_ code: String, _ rows: [Table.Row]) {
        guard let first = rows.first else { return }
        let subject = first["subject"]
        let lines = rows.map(\.line)
        if let why = first.refusal(of: "kind") ?? first.refusal(of: "purpose") { return refuse(lines, why) }
        guard (1...80).contains(subject.count), first["group"].count <= 80 else {
            return refuse(lines, Sentence("A group needs a subject; a subject and a title have at most 80 characters."))
        }
        let purpose: GroupPurpose? = GroupPurpose(rawValue: first["purpose"])
        guard purpose != .individual else {
            let why = Sentence("Individual lessons are entered in the pupil's own curriculum.")
            return account.skip(row: first.line, cells: [subject, first["group"]], why: why)
        }
        let said = GroupKind(rawValue: first["kind"]) ?? purpose.map { $0 == .extracurricular ? .course : .club }
        guard said != .supplementary else {
            let why = Sentence("Groups of supplementary education come with their programmes and contracts.")
            return account.skip(row: first.line, cells: [subject, first["group"]], why: why)
        }
        let written = first["classes"].split { ",;+".contains($0) }.map { ClassName(String($0)) }
        let named = classes.filter { written.contains($0.name) }.map(\.id)
        guard written.isEmpty || !named.isEmpty else {
            return refuse(lines, Sentence("The school has no class %@: load the people first.", String(first["classes"].prefix(40))))
        }
        var learners = [Entry]()
        var teachers = [Entry]()
        for row in rows where !(row["number"] + row["name"] + row["person_code"]).isEmpty {
            let isTeacher = row["role"] == GroupList.teacher || row["role"].isEmpty && teachersByCode[row["number"]] != nil
            // A slip in a number must not open a gradebook to another teacher.
            guard !isTeacher || !(row["role"] + row["name"]).isEmpty else {
                let why = Sentence(
                    "This is a teacher's number. To appoint the teacher, write «учитель» or the name beside it.")
                refuse([row.line], why, subject: row["number"])
                continue
            }
            guard let entry = entry(row, isTeacher: isTeacher) else { continue }
            if isTeacher, row["role"].isEmpty {
                account.guess(Sentence("%@ is on the staff, and is appointed to teach %@.", entry.name, subject))
            }
            if !isTeacher, row["from"] != entry.from.iso {
                let shown: String = CellValue.day.shown(day.iso)
                account.guess(
                    Sentence("Pupils with no first day, or with an earlier one, join their groups on %@.", shown))
            }
            if isTeacher {
                teachers.append(entry)
            } else if named.isEmpty || pupils[entry.person]?.classID.map(named.contains) == true {
                learners.append(entry)
            } else {
                refuse([row.line], Sentence("This pupil is in another class than the group."), subject: entry.name)
            }
        }
        let (kind, classIDs) = shape(said: said, classes: named, Set(learners.map(\.person)))
        let isShaped =
            kind == .wholeClass ? classIDs.count == 1 : kind == .merged ? classIDs.count > 1 : kind != .subgroup || !classIDs.isEmpty
        guard isShaped else {
            let refused = Set(bad.map(\.line))
            return refuse(
                lines.filter { !refused.contains($0) }, Sentence("It is not known which classes this group is of: it has no pupil here."))
        }
        // A group of which nobody could be found is not founded empty.
        guard !learners.isEmpty || !teachers.isEmpty || rows.allSatisfy({ $0["number"].isEmpty }) else { return }
        groups.append(
            Group(
                code: code, subject: subject, title: first["group"].isEmpty ? subject : first["group"], kind: kind,
                purpose: ClubLessons.kinds.contains(kind) ? purpose : nil, classIDs: classIDs.sorted(),
                pupils: learners, teachers: teachers, lines: (learners + teachers).map(\.line).sorted()))
    }

    private mutating func entry(_ row: Table.Row, isTeacher: Bool) -> Entry? {
        let subject = [row["name"].isEmpty ? row["number"] : row["name"], row["subject"]].joined(separator: ", ")
        if let why = ["role", "from", "until"].lazy.compactMap({ row.refusal(of: $0) }).first {
            refuse([row.line], why, subject: subject)
            return nil
        }
        let people = isTeacher ? teachersByCode : pupilsByCode
        let byIdentifier = UUID(uuidString: row["person_code"]).flatMap { people[$0.text] }
        guard let person = byIdentifier ?? people[row["number"]] else {
            let why =
                isTeacher
                ? Sentence("The school has no teacher with this number: load the people first.")
                : Sentence("The school has no pupil with this number: load the people first.")
            refuse([row.line], why, subject: subject)
            return nil
        }
        // Another system's number may be somebody else's here.
        if byIdentifier == nil, let name = person.name, !row["name"].isEmpty,
            !Set(name.surname.foldedWords).isSubset(of: row["name"].foldedWords)
        {
            refuse([row.line], Sentence("Here this number is somebody else's: %@.", name.listed), subject: subject)
            return nil
        }
        let from = max(day, Day(row["from"]) ?? day)
        let until = Day(row["until"])
        guard from <= until ?? from else {
            refuse([row.line], Sentence("The last day lies before the first."), subject: subject)
            return nil
        }
        return Entry(line: row.line, person: person.id, name: person.name?.listed ?? row["name"], from: from, until: until)
    }

    /// Returns a group's kind and classes, inferring from its pupils whatever the table does not state.
    private mutating func shape(said: GroupKind?, classes named: [UUID], _ members: Set<UUID>) -> (GroupKind, [UUID]) {
        let own = named.isEmpty ? Array(Set(members.compactMap { pupils[$0]?.classID })) : named
        if let said { return (said, said == .club || said == .course ? named : own) }
        account.guess(Sentence("Where the list does not say what a group is, its pupils do: a whole class, a part of one, or a club."))
        let all = Set(pupils.values.filter { $0.classID.map(own.contains) ?? false }.map(\.id))
        if !own.isEmpty, members == all || members.isEmpty { return (own.count == 1 ? .wholeClass : .merged, own) }
        let grades = Set(classes.filter { own.contains($0.id) }.map(\.name.grade))
        return grades.count > 1 ? (.club, named) : (.subgroup, own)
    }
}
