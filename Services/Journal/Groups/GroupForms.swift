import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// What the deputy head and the curator decide about groups. Every form may be sent twice: the second time changes nothing.
struct GroupForms {
    let database: Database
    let outbox: Outbox

    /// Whose lessons there may be: a role that reaches its own groups, and those who reach all of them.
    static let teachers: Set<Role> = [.subjectTeacher, .deputyHead, .director]

    static let learnsByContract = Problem(.conflict, "This child learns here by a contract: terminate the contract instead")
    static let isOfProgramme = Problem(.conflict, "This group belongs to a programme: it is over on the last day that stands there")

    /// Changes groups of a school and tells of it.
    private func change(_ school: UUID, _ body: @escaping @Sendable (borrowing Transaction) throws -> Void) async throws {
        try await database.transaction { [outbox] tx in
            try StudyGroups.lock(school, in: tx)
            try body(tx)
            try GroupStates.tell(in: tx, outbox: outbox)
        }
    }

    private func school(ofClass id: UUID) async throws -> UUID {
        guard let found = try await database.read({ try Directory.schoolClass(id, in: $0) }) else { throw Problem.notFound }
        return found.schoolID
    }

    private func group(_ visit: Visit) async throws -> GroupRecord {
        let id = try visit.uuid("group")
        guard let found = try await database.read({ try Directory.group(id, in: $0) }) else { throw Problem.notFound }
        return found
    }

    /// A day that was typed or chosen; within a year, so that a slip of the finger does not move a class to another century.
    private static func day(_ form: Form, _ visit: Visit) throws -> Day {
        guard let day = Day(form["from"] ?? ""), abs(day.days(until: visit.today)) <= 400 else {
            throw FieldErrors(["from": visit.tr("A day of this school year or the next.")])
        }
        return day
    }

    private static func line(_ name: String, _ form: Form, _ visit: Visit) throws -> String {
        let words = (form[name] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
        guard !words.isEmpty, words.count <= 80 else { throw FieldErrors([name: visit.tr("Write up to %@ characters.", 80)]) }
        return words
    }

    // MARK: - A class

    func divide(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let form = try await visit.form()
        let school = try await school(ofClass: schoolClass)
        let subject = try Self.line("subject", form, visit)
        guard let count = Int(form["count"] ?? ""), (2...4).contains(count), let deal = FirstDeal(rawValue: form["deal"] ?? "") else {
            throw Problem.badRequest
        }
        let isByGender = deal == .byGender
        if isByGender, count != 2 { throw FieldErrors(["count": visit.tr("Boys and girls are two groups.")]) }
        let from = try Self.day(form, visit)
        var classes = [schoolClass]
        if let other = form["with"], !other.isEmpty {
            guard let id = UUID(uuidString: other), id != schoolClass, try await self.school(ofClass: id) == school else {
                throw Problem.badRequest
            }
            classes.append(id)
        }
        let titles = isByGender ? [visit.tr("Boys"), visit.tr("Girls")] : (1...count).map { visit.tr("Group %@", $0) }
        let division = DivideClass(school: school, classes: classes, subject: subject, titles: titles, deal: deal, from: from)
        do {
            try await change(school) { try division.run(in: $0) }
        } catch DivideClass.Refused.alreadyDivided {
            throw FieldErrors(["subject": visit.tr("The class is divided for this subject already.")])
        }
        return .seeOther("/journal/classes/\(schoolClass.text)/groups?saved=1")
    }

    func place(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let form = try await visit.form()
        let school = try await school(ofClass: schoolClass)
        let from = try Self.day(form, visit)
        /// What stayed as the page showed it is nobody's wish: meanwhile another may have changed it.
        func changed(_ prefix: String, none: String) -> [UUID: UUID?] {
            var wishes: [UUID: UUID?] = [:]
            for (name, values) in form.values where name.hasPrefix(prefix) {
                guard let id = UUID(uuidString: String(name.dropFirst(prefix.count))), let value = values.first,
                    form["was-\(name)"] != value
                else { continue }
                if value == none { wishes.updateValue(nil, forKey: id) } else if let group = UUID(uuidString: value) { wishes[id] = group }
            }
            return wishes
        }
        let placing = PlacePupils(
            schoolClass: schoolClass, subject: form["subject"] ?? "", places: changed("place-", none: "none"),
            teachers: changed("teacher-", none: ""), from: from)
        do {
            try await change(school) { try placing.run(in: $0) }
        } catch PlacePupils.Refused.noTeacherHere {
            throw FieldErrors(["form": visit.tr("Choose a teacher of the school.")])
        }
        return .seeOther("/journal/classes/\(schoolClass.text)/groups?saved=1")
    }

    // MARK: - Merged classes, clubs and courses

    func found(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let form = try await visit.form()
        guard let kind = GroupKind(rawValue: form["kind"] ?? ""), GroupsPage.kinds.contains(kind) else { throw Problem.badRequest }
        let title = try Self.line("title", form, visit)
        let subject = try Self.line("subject", form, visit)
        let known = Set(try await database.read { try Directory.classes(ofSchool: school, in: $0) }.map(\.id))
        let classes = Set(form.all("class").compactMap { UUID(uuidString: $0) }).intersection(known).sorted()
        if kind == .merged, classes.count < 2 { throw FieldErrors(["class": visit.tr("Choose at least two classes.")]) }
        let id = form.newID("group", of: school, at: visit.now)
        try await change(school) { tx in
            if try StudyGroups.found(id, kind, title, subject, classes: classes, school: school, in: tx) {
                try GroupStates.changed([id], in: tx)
            }
        }
        return .seeOther("/journal/groups/\(id.text)")
    }

    func rename(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let title = try Self.line("title", try await visit.form(), visit)
        try await change(group.schoolID) { try StudyGroups.rename(group.id, title, in: $0) }
        return .seeOther("/journal/groups/\(group.id.text)?saved=1")
    }

    func close(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        try await change(group.schoolID) { tx in
            let taught = try ProgrammeGroup.one(group.id, on: visit.today, in: tx)
            if let taught, taught.ends >= visit.today { throw Self.isOfProgramme }
            try StudyGroups.close(group.id, on: visit.today, in: tx)
        }
        return .seeOther("/journal/groups")
    }

    func appoint(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let form = try await visit.form()
        let subject = try group.subject ?? Self.line("subject", form, visit)
        let from = try Self.day(form, visit)
        let staff = try await database.read { try Directory.staff(ofSchool: group.schoolID, roles: Self.teachers, in: $0) }
        guard let teacher = staff.first(where: { $0.id.text == form["teacher"]?.lowercased() }) else { throw Problem.badRequest }
        try await change(group.schoolID) { tx in
            if try GroupPeople.appoint(teacher.id, group.id, teaching: subject, from: from, in: tx) {
                try GroupStates.changed([group.id], in: tx)
            }
        }
        return .seeOther("/journal/groups/\(group.id.text)?saved=1")
    }

    func dismiss(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let (person, subject) = (try visit.uuid("person"), visit.query("subject") ?? group.subject ?? "")
        try await change(group.schoolID) { tx in
            if try GroupPeople.dismiss(person, group.id, teaching: subject, from: visit.today, in: tx) {
                try GroupStates.changed([group.id], in: tx)
            }
        }
        return .seeOther("/journal/groups/\(group.id.text)?saved=1")
    }

    /// Pupils join a group that names its members one by one.
    func join(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        guard !group.kind.takesWholeClasses, group.kind != .subgroup else { throw Problem.notFound }
        let form = try await visit.form()
        let from = try Self.day(form, visit)
        let chosen = form.all("pupil").compactMap { UUID(uuidString: $0) }
        guard !chosen.isEmpty else { throw FieldErrors(["pupil": visit.tr("Tick whoever joins the group.")]) }
        try await change(group.schoolID) { tx in
            // Nobody of another school, and of a group of classes nobody of another class. Who has a contract comes and goes by it.
            let contracted = try StudyContract.learners(of: group.id, on: visit.today, in: tx)
            let pupils = try Directory.children(chosen, in: tx).filter { pupil in
                !pupil.hasLeft && pupil.schoolID == group.schoolID && !contracted.contains(pupil.id)
                    && (group.classIDs.isEmpty || pupil.classID.map(group.classIDs.contains) ?? false)
            }
            var isChanged = false
            for pupil in pupils {
                isChanged = try GroupPeople.join(pupil.id, group.id, from: from, in: tx) || isChanged
            }
            if isChanged { try GroupStates.changed([group.id], in: tx) }
        }
        let home = form["home"].map { "&class=\($0.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" } ?? ""
        return .seeOther("/journal/groups/\(group.id.text)?saved=1\(home)")
    }

    func leave(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let person = try visit.uuid("person")
        try await change(group.schoolID) { tx in
            let contracted = try StudyContract.learners(of: group.id, on: visit.today, in: tx)
            guard !contracted.contains(person) else { throw Self.learnsByContract }
            if try GroupPeople.leave(person, group.id, from: visit.today, in: tx) { try GroupStates.changed([group.id], in: tx) }
        }
        return .seeOther("/journal/groups/\(group.id.text)?saved=1")
    }
}
