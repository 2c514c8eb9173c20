import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes that add, correct, dismiss and re-admit one person at a time; imports have their own routes.
struct EntryRoutes: Sendable {
    static let pupil = PupilInputs()
    static let returning: ReturnInputs = ReturnInputs()
    static let correction = CorrectionInputs()
    /// The pupil whom the form before this one has entered.
    static let added = Input.identifier("added")
    static let done = Input.tick("done")
    /// A pupil's first day away; today where it is left out.
    static let left = Input.dayOfChange("left", .tr("Left on"))

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        let newPupil = "/identity/schools/{school}/pupils/new"
        let data = "/identity/people/{person}/data"
        book.page(newPupil, .managePeople, about: school, inputs: Self.pupil.schoolClass.and(Self.added)) { try await pupilPage($0) }
        book.form(
            newPupil, .managePeople, about: school, inputs: Self.pupil, again: { try await pupilPage($0, errors: $1) }
        ) { try await enterPupil($0) }
        book.page(data, .managePeople, about: PeopleRoutes.person, inputs: Self.done) { try await dataPage($0) }
        book.form(
            data, .managePeople, about: PeopleRoutes.person, inputs: Self.correction, again: { try await dataPage($0, errors: $1) }
        ) { try await correct($0) }
        book.form(
            "/identity/people/{person}/leaving", .managePeople, about: PeopleRoutes.person, inputs: Self.left,
            again: { try await dataPage($0, errors: $1) }
        ) { try await dismiss($0) }
        book.page("/identity/schools/{school}/leavers", .keepOrders, about: school) { try await leaversPage($0) }
        let back: String = "/identity/schools/{school}/leavers/{person}/return"
        book.page(back, .managePeople, about: school) { try await ReturnPage(for: $0, cabinet.database) }
        book.form(
            back, .managePeople, about: school, inputs: Self.returning,
            again: { try await ReturnPage(for: $0, cabinet.database, errors: $1) }
        ) { try await takeBack($0) }
        ParentRoutes(cabinet: cabinet).add(to: &book)
    }

    // MARK: Pupils

    private func pupilPage(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> PupilEntryPage {
        let id = try visit.uuid("school")
        let added = visit.query(Self.added)
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        let name = form.name(askedAbout: Self.pupil.namesake)
        typealias Added = (id: UUID, name: PersonName, classID: UUID, className: ClassName)
        let found = try await cabinet.database.read { transaction -> PupilEntryPage? in
            guard let school = try transaction.first("select name from school where id = \(id)", as: String.self) else { return nil }
            let classes = try ListedClass.of(id, in: transaction)
            let namesakes = try name.map { try Namesake.find($0, kind: "pupil", at: id, in: transaction) } ?? []
            // Whom the address names is read only where he is a pupil of this school.
            let last = try added.flatMap { person in
                try transaction.first(
                    """
                    select p.surname, p.given_name, u.class_id from pupil u join person p on p.id = u.person_id
                    where u.person_id = \(person) and u.school_id = \(id) and not u.ended and u.class_id is not null
                    """, as: String.self, String.self, UUID.self
                ).flatMap { surname, given, classID in
                    classes.first { $0.id == classID }.map {
                        (person, PersonName(surname: surname, given: given), classID, $0.name) as Added
                    }
                }
            }
            var inviters: String?
            if let home: UUID = last?.classID,
                try Directory.decide(visit.viewer, .issueInvitations, about: .schoolClass(home), on: visit.today, in: transaction)
                    != .allowed
            {
                let curators: String = try WhoMay.invite(at: [id], visit, in: transaction)
                inviters = curators + " " + visit.tr("The class teacher can also invite the family.")
            }
            return PupilEntryPage(
                visit, school: (id, school), classes: classes, form: form, namesakes: namesakes, added: last, inviters: inviters)
        }
        guard let found else { throw Problem.notFound }
        return found
    }

    private func enterPupil(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.pupil
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        var firstDay = reader.firstDay(inputs.since, noting: &errors)
        let namesake = Namesake.Answer(reader[inputs.namesake])
        // A return counts from today by itself, and joins a stay that ended only yesterday.
        if case .returns = namesake, firstDay == .on(visit.today) { firstDay = .notSaid }
        let (birthDate, classID, number) = try reader.read(
            Input.birth(on: visit.today), inputs.schoolClass, inputs.person.number, besides: errors)
        guard let name, let gender else { throw Problem.badRequest }
        let command = EnterPupil(
            schoolID: try visit.uuid("school"), classID: classID, name: name, gender: gender, birthDate: birthDate, number: number,
            namesake: namesake, by: visit.viewer.personID, now: visit.now, firstDay: firstDay)
        let id = try await cabinet.enter(for: visit) { try command.run(in: $0, $1) }
        return .seeOther(Routes.address("/identity/schools/{school}/pupils/new", command.schoolID, query: ["class": classID, "added": id]))
    }

    // MARK: Somebody who is known

    private func dataPage(_ visit: Visit, errors: FieldErrors = FieldErrors()) async throws -> PersonDataPage {
        let id = try visit.uuid("person")
        let found = try await cabinet.database.read { transaction -> (PersonCard, String, [ListedClass], (pupil: UUID?, own: UUID))? in
            guard let own = try ListNumbers.school(of: id, keptBy: visit.viewer.personID, in: transaction),
                let card = try PersonCard.read(id, at: [own], in: transaction),
                let (gender, school) = try transaction.first(
                    "select p.gender, u.school_id from person p left join pupil u on u.person_id = p.id where p.id = \(id)",
                    as: String.self, UUID?.self)
            else { return nil }
            return (card, gender, try school.map { try ListedClass.of($0, in: transaction) } ?? [], (school, own))
        }
        guard let (card, gender, classes, school) = found else { throw Problem.notFound }
        let form = try await FormRenderer.trimming(for: visit, errors: errors)
        var page: PersonDataPage = PersonDataPage(
            visit, card, gender: Gender(rawValue: gender) ?? .female, school: school.pupil, classes: classes, form: form)
        if card.kind != .pupil {
            page.subjects = try await cabinet.database.read { try TeacherSubjectsPage.link(to: id, at: school.own, for: visit, in: $0) }
        }
        return page
    }

    private func correct(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.correction
        var errors = FieldErrors()
        let name = inputs.person.name(in: reader, noting: &errors)
        let gender = inputs.person.gender(of: name, in: reader, noting: &errors)
        let firstDay = reader.firstDay(inputs.since, noting: &errors)
        let (birthDate, number) = try reader.read(Input.birth(on: visit.today).optional, inputs.person.number, besides: errors)
        guard let name, let gender else { throw Problem.badRequest }
        let command = CorrectPerson(
            personID: try visit.uuid("person"), name: name, gender: gender, birthDate: birthDate, classID: reader[inputs.schoolClass],
            number: number, by: visit.viewer.personID, now: visit.now, firstDay: firstDay)
        _ = try await cabinet.enter(for: visit) { try command.run(in: $0, $1) }
        return .seeOther(Routes.address("/identity/people/{person}/data", command.personID, query: ["done": "yes"]))
    }

    // MARK: Who has left

    private func dismiss(_ visit: Visit) async throws -> Answer {
        var day: Day?
        do {
            day = try await visit.formReader().read(Self.left)
        } catch is Problem {
            // A program may send anything that is no form: it names no day.
        }
        let command = DismissPupil(
            personID: try visit.uuid("person"), by: visit.viewer.personID, now: visit.now, earlierDay: day == visit.today ? nil : day)
        let school = try await cabinet.enter(for: visit) { transaction, outbox -> UUID? in
            try command.run(in: transaction, outbox)
            return try transaction.first("select school_id from pupil where person_id = \(command.personID)", as: UUID.self)
        }
        guard let school else { throw Problem.notFound }
        return .seeOther(Routes.address("/identity/schools/{school}/leavers", school))
    }

    private func leaversPage(_ visit: Visit, refusal: String? = nil) async throws -> LeaversPage {
        let id = try visit.uuid("school")
        let found = try await cabinet.database.read { transaction -> (String, [LeaversPage.Leaver], Bool)? in
            guard let school = try transaction.first("select name from school where id = \(id)", as: String.self) else { return nil }
            var leavers = try transaction.records(
                """
                select p.id, p.surname, p.given_name, c.grade, c.letter, p.ended_at,
                    (select max(k.until_on) + 1 from past_class k where k.person_id = p.id and k.class_id = u.class_id) as left_on
                from pupil u join person p on p.id = u.person_id left join class c on c.id = u.class_id
                where u.school_id = \(id) and u.ended and u.class_id is not null and p.roster_number is not null
                order by p.ended_at desc nulls last, \(SQL.nameOrder(of: "p")), p.id limit 300
                """
            ) { row in
                try LeaversPage.Leaver(
                    id: row["id"], name: PersonName(surname: row["surname"], given: row["given_name"]), className: row.optionalClassName(),
                    leftAt: row["ended_at"], leftOn: row["left_on"])
            }
            let kept: [UUID] = try SchoolsOf.keeper(visit.viewer.personID, [.curator, .secretary], in: transaction)
            if kept.contains(id), !leavers.isEmpty {
                let parents: [UUID: [LeaversParent]] = try LeaversParent.of(leavers.map(\.id), in: transaction)
                for index in leavers.indices { leavers[index].parents = parents[leavers[index].id] ?? [] }
            }
            return (school, leavers, kept.contains(id))
        }
        guard let (school, leavers, isKeeper) = found else { throw Problem.notFound }
        var page = LeaversPage(visit, school: (id, school), leavers, refusal: refusal)
        page.mayTakeBack = isKeeper
        return page
    }

    private func takeBack(_ visit: Visit) async throws -> Answer {
        var classID: UUID?
        var day: Day?
        do {
            (classID, day) = try await visit.formReader().read(Self.returning.schoolClass, Self.returning.since)
        } catch is Problem {
            // A program may send anything that is no form: it names no class and no day.
        }
        let command = TakePupilBack(
            personID: try visit.uuid("person"), schoolID: try visit.uuid("school"), by: visit.viewer.personID, now: visit.now,
            classID: classID, earlierDay: day == visit.today ? nil : day)
        let outbox = cabinet.outbox
        do {
            try await cabinet.database.transaction { try command.run(in: $0, outbox) }
            return .seeOther(Routes.address("/identity/people/{person}", command.personID))
        } catch EntryRefused.noSuchClass where classID == nil {
            let words = visit.tr("The class is closed. Press «Take back» and choose another.")
            return .page(try await leaversPage(visit, refusal: words), .conflict)
        } catch EntryRefused.notOfThisSchool {
            throw Problem.notFound
        } catch let refused as EntryRefused {
            throw FieldErrors(refused, visit)
        }
    }
}

extension Cabinet {
    /// Runs a command that adds or changes a person in one transaction, and rethrows refusals as `FieldErrors`.
    func enter<T: Sendable>(for visit: Visit, _ work: @escaping @Sendable (borrowing Transaction, Outbox) throws -> T) async throws -> T {
        do {
            return try await database.transaction { [outbox] in try work($0, outbox) }
        } catch let refused as EntryRefused {
            throw FieldErrors(refused, visit)
        } catch let error as PostgresError where error.constraint == ListNumbers.constraint {
            throw FieldErrors(EntryRefused.numberTaken, visit)
        }
    }
}
