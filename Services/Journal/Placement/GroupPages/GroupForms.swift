import Directory
import Events
import Foundation
import HTTPTypes
import JournalCore
import JournalSupplementary
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which the deputy head and the curator manage groups. Every form is idempotent.
struct GroupForms {
    let database: Database
    let outbox: Outbox

    static let learnsByContract = Problem(.conflict, "This child learns here by a contract: terminate the contract instead")
    static let isOfProgramme = Problem(.conflict, "This group belongs to a programme: it is over on the last day that stands there")

    /// Changes a school's groups under their lock and publishes the changes.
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
        try await database.read { try GroupPurposeForm.refuseIndividual(id, in: $0) }
        return found
    }

    // MARK: - A class

    func divide(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let inputs = GroupInputs.dividing
        let reader = try await visit.formReader()
        let school = try await school(ofClass: schoolClass)
        let (subject, count, deal, other, from) = try reader.read(inputs.subject, inputs.count, inputs.deal, inputs.otherClass, inputs.from)
        try await checkSpelling(ofSubject: subject, at: school, reader)
        let isByGender = deal == .byGender
        if isByGender, count != 2 { throw FieldErrors(inputs.count, visit.tr("Boys and girls are two groups.")) }
        var classes = [schoolClass]
        if let other {
            guard other != schoolClass, try await self.school(ofClass: other) == school else { throw Problem.badRequest }
            classes.append(other)
        }
        let titles = isByGender ? [visit.tr("Boys"), visit.tr("Girls")] : (1...count).map { visit.tr("Group %@", $0) }
        let division = DivideClass(school: school, classes: classes, subject: subject, titles: titles, deal: deal, from: from)
        do {
            try await change(school) { try division.run(in: $0) }
        } catch DivideClass.Refused.alreadyDivided {
            throw FieldErrors(inputs.subject, visit.tr("The class is divided for this subject already."))
        }
        return .seeOther(Routes.address("/journal/classes/{class}/groups", schoolClass, query: ["saved": 1]))
    }

    func place(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let inputs = GroupInputs.placing
        let reader = try await visit.formReader()
        let school = try await school(ofClass: schoolClass)
        var errors = FieldErrors()
        /// The rows that the user has edited.
        /// The others are skipped, because somebody else may have changed them meanwhile.
        func changed<Value>(_ column: Input<Value?>) -> [UUID: Value?] {
            var edits: [UUID: Value?] = [:]
            for row in reader.rows(of: column) {
                let input = column.row(row)
                guard let id = UUID(uuidString: row), let sent = reader.sentText(of: input),
                    sent != reader.sentText(of: inputs.was.row(input.name))
                else { continue }
                edits.updateValue(reader.read(input, noting: &errors), forKey: id)
            }
            return edits
        }
        let places = changed(inputs.place).compactMapValues(\.self).mapValues(\.groupID)
        let teachers = changed(inputs.teacher)
        let from = try reader.read(inputs.from, besides: errors)
        let placing = PlacePupils(
            schoolClass: schoolClass, subject: reader[inputs.subject] ?? "", places: places, teachers: teachers, from: from)
        do {
            try await change(school) { try placing.run(in: $0) }
        } catch PlacePupils.Refused.noTeacherHere {
            throw FieldErrors(["form": visit.tr("Choose a teacher of the school.")])
        }
        return .seeOther(Routes.address("/journal/classes/{class}/groups", schoolClass, query: ["saved": 1]))
    }

    // MARK: - Merged classes, clubs and courses

    func found(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = GroupInputs.founding
        let reader = try await visit.formReader()
        let (kind, title, typed, ticked) = try reader.read(inputs.kind, inputs.title, inputs.subject, inputs.classes)
        let subject: String = try kind == .merged ? reader.read(GroupInputs.subject) : typed ?? title
        let known = Set(try await database.read { try Directory.classes(ofSchool: school, in: $0) }.map(\.id))
        let classes = Set(ticked).intersection(known).sorted()
        if kind == .merged, classes.count < 2 { throw FieldErrors(inputs.classes, visit.tr("Choose at least two classes.")) }
        if typed != nil { try await checkSpelling(ofSubject: subject, at: school, reader) }
        let id = reader.form.newID("group", of: school, token: inputs.token.name, at: visit.now)
        try await change(school) { tx in
            let known: [String]? = try tx.first(
                "select array[kind, title, subject] || class_ids::text[] from study_group where id = \(id)", as: [String].self)
            let sent: [String] = [kind.kind.rawValue, title, subject] + classes.map(\.text)
            if try visit.isRepeat(of: known, by: sent, beside: GroupInputs.title.name) { return }
            if try StudyGroups.found(id, kind.kind, title, subject, classes: classes, school: school, in: tx) {
                try kind.purpose?.set(for: id, in: tx)
                try GroupStates.changed([id], in: tx)
            }
            try FormTokens.note(reader.form, made: id, as: "group", visit, in: tx)
        }
        return .seeOther(Routes.address("/journal/groups/{group}", id))
    }

    func rename(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let title = try await visit.formReader().read(GroupInputs.title)
        try await change(group.schoolID) { [outbox] tx in
            try StudyGroups.rename(group.id, title, in: tx)
            try AnnounceClubDays(school: group.schoolID).run(at: visit.now, in: tx, outbox: outbox)
        }
        return .seeOther(Routes.address("/journal/groups/{group}", group.id, query: ["saved": 1]))
    }

    func close(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        try await change(group.schoolID) { tx in
            let taught = try ProgrammeGroup.one(group.id, on: visit.today, in: tx)
            if let taught, taught.ends >= visit.today { throw Self.isOfProgramme }
            try FollowCurricula.leave(group, pupil: nil, on: visit.today, at: visit.now, in: tx, outbox)
            try StudyGroups.close(group.id, on: visit.today, in: tx)
        }
        return .seeOther("/journal/groups")
    }

    func appoint(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let inputs = GroupInputs.appointing
        let reader = try await visit.formReader()
        var errors = FieldErrors()
        let subject = group.subject ?? reader.read(inputs.subject, noting: &errors) ?? ""
        let (teacher, from) = try reader.read(inputs.teacher, inputs.from, besides: errors)
        try await checkSpelling(ofSubject: subject, at: group.schoolID, reader)
        let staff = try await database.read { try Directory.staff(ofSchool: group.schoolID, roles: StudyGroups.teacherRoles, in: $0) }
        guard staff.contains(where: { $0.id == teacher }) else {
            throw FieldErrors(inputs.teacher, visit.tr("Choose a teacher of the school."))
        }
        try await change(group.schoolID) { tx in
            if try GroupPeople.appoint(teacher, group.id, teaching: subject, from: from, in: tx) {
                try GroupStates.changed([group.id], in: tx)
            }
        }
        return .seeOther(Routes.address("/journal/groups/{group}", group.id, query: ["saved": 1]))
    }

    func dismiss(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let person = try visit.uuid("person")
        let subject = visit.queryReader.soughtName(GroupInputs.taughtSubject) ?? group.subject ?? ""
        try await change(group.schoolID) { tx in
            if try GroupPeople.dismiss(person, group.id, teaching: subject, from: visit.today, in: tx) {
                try GroupStates.changed([group.id], in: tx)
            }
        }
        return .seeOther(Routes.address("/journal/groups/{group}", group.id, query: ["saved": 1]))
    }

    /// Adds pupils to a group whose members are listed individually, such as a club.
    func join(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        guard !group.kind.takesWholeClasses, group.kind != .subgroup else { throw Problem.notFound }
        let inputs = GroupInputs.joining
        let reader = try await visit.formReader()
        let (chosen, from) = try reader.read(inputs.pupils, inputs.from)
        guard !chosen.isEmpty else { throw FieldErrors(inputs.pupils, visit.tr("Tick whoever joins the group.")) }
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
        return .seeOther(Routes.address("/journal/groups/{group}", group.id, query: ["saved": 1, "class": reader[inputs.home]]))
    }

    func leave(_ visit: Visit) async throws -> Answer {
        let group = try await group(visit)
        let person = try visit.uuid("person")
        try await change(group.schoolID) { tx in
            let contracted = try StudyContract.learners(of: group.id, on: visit.today, in: tx)
            guard !contracted.contains(person) else { throw Self.learnsByContract }
            try FollowCurricula.leave(group, pupil: person, on: visit.today, at: visit.now, in: tx, outbox)
            if try GroupPeople.leave(person, group.id, from: visit.today, in: tx) { try GroupStates.changed([group.id], in: tx) }
        }
        return .seeOther(Routes.address("/journal/groups/{group}", group.id, query: ["saved": 1]))
    }
}
