import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Consents: decided by those they concern, read by the school, worded by those who administer it.
struct ConsentRoutes: Sendable {
    private static let done = Input.raw("done")
    private static let isGiven = Input.choice("given", among: [("yes", true, nil), ("no", false, nil)])
    /// A school's identifier, or `all` for the whole installation.
    private static let school = Input.raw("school")
    private static let textPurpose = Input.choice("purpose", of: ConsentPurpose.allCases)
    private static let title = Input.raw("title", cutTo: 30_000)
    private static let text = Input.raw("text", cutTo: 30_000)

    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.page("/identity/profile/consents", .seeOneself, about: .oneself, inputs: Self.done) { visit in
            try await page(visit, child: nil, notice: Self.notice(visit))
        }
        book.post("/identity/profile/consents/{text}", .seeOneself, about: .oneself, inputs: Self.isGiven) { visit in
            guard !visit.viewer.isPupil else { throw Problem.notFound }
            return try await decide(visit, about: visit.viewer.personID, child: nil)
        }
        book.page("/identity/children/{child}/consents", .representChild, about: .child(parameter: "child"), inputs: Self.done) { visit in
            try await page(visit, child: try visit.uuid("child"), notice: Self.notice(visit))
        }
        book.post(
            "/identity/children/{child}/consents/{text}", .representChild, about: .child(parameter: "child"), inputs: Self.isGiven
        ) { visit in
            let child = try visit.uuid("child")
            return try await decide(visit, about: child, child: child)
        }
        let next: Input<String> = LetterConsentsPage.returnPath
        book.page("/identity/family/consents", .seeOneself, about: .oneself, inputs: LetterConsentsPage.saved.and(next)) {
            try await LetterConsentsPage(for: $0, cabinet.database)
        }
        book.post("/identity/family/consents", .seeOneself, about: .oneself, inputs: LetterConsentsForm.shown.and(next.inQuery)) {
            try await LetterConsentsForm(database: cabinet.database, outbox: cabinet.outbox).give($0)
        }
        book.page("/identity/consents", .seeConsents, about: .anySchool) { visit in
            let viewer = visit.viewer.personID
            return try await cabinet.database.read { tx in
                let whole: [UUID] = try Directory.places(of: visit.viewer, .seeConsents, in: tx)
                    .filter { $0.classID == nil }.map(\.schoolID)
                let administered: Set<UUID> = try Directory.workplaces(of: visit.viewer, .administer, in: tx)
                let classes = try ConsentsOf.classes(for: viewer, in: tx).filter { visit.viewer.isAt($0.schoolID) }
                return ConsentOverviewPage(visit, classes, whole: Set(whole), administered: administered)
            }
        }
        book.page("/identity/classes/{class}/consents", .seeConsents, about: .schoolClass(parameter: "class")) { visit in
            let id = try visit.uuid("class")
            let found = try await cabinet.database.read { transaction -> (ClassName, [(id: UUID, name: PersonName, lines: [ConsentLine])])? in
                guard let (grade, letter, school) = try transaction.first(
                    "select grade, letter, school_id from class where id = \(id)", as: Int.self, String.self, UUID.self)
                else { return nil }
                return (ClassName(grade: grade, letter: letter), try ConsentsOf.ofClass(id, school: school, in: transaction))
            }
            guard let (name, pupils) = found else { throw Problem.notFound }
            let office: Decision = try await cabinet.database.read {
                try Directory.decide(visit.viewer, .managePeople, about: .schoolClass(id), on: visit.today, in: $0)
            }
            return ClassConsentsPage(visit, name, pupils, isOffice: office == .allowed)
        }
        book.page("/identity/consent-texts/{text}", .seeOneself, about: .oneself) { visit in
            let id = try visit.uuid("text")
            let page = try await cabinet.database.records(
                "select title, purpose, version, body, published_at from consent_text where id = \(id)"
            ) { row in
                try ConsentTextPage(
                    title: row["title"], purpose: Self.purpose(row, visit), published: Self.version(row, visit),
                    paragraphs: row["body", as: String.self].split(whereSeparator: \.isNewline).map(String.init))
            }.first
            guard let page else { throw Problem.notFound }
            return page
        }
        book.page("/identity/consent-texts", .administer, about: .anySchool, inputs: Self.done) { visit in
            try await texts(visit, typed: nil, wrong: [:])
        }
        book.post(
            "/identity/consent-texts", .administer, about: .anySchool, inputs: Self.school.and(Self.textPurpose, Self.title, Self.text)
        ) { try await publish($0) }
    }

    private static func notice(_ visit: Visit) -> String? {
        switch visit.query(Self.done) {
        case "yes": visit.tr("Decision saved.")
        case "withdrawn": visit.tr("Your decision is saved and applies from now on. See below for what it changes.")
        case "changed": visit.tr("The text has changed meanwhile. Read it before you decide.")
        default: nil
        }
    }

    private func page(_ visit: Visit, child: UUID?, notice: String?) async throws -> ConsentsPage {
        let person = child ?? visit.viewer.personID
        let found = try await cabinet.database.read { transaction -> (PersonName, [ConsentLine], Bool)? in
            guard let name = try SignedInPerson.read(person, in: transaction)?.name else { return nil }
            let lines: [ConsentLine] = try ConsentsOf.read(person, in: transaction)
            return (name, lines, try ConsentsOf.restsOnEarlier(person, lines, in: transaction))
        }
        guard let (name, lines, restsOnEarlier) = found else { throw Problem.notFound }
        return ConsentsPage(
            visit, lines, child: child.map { (id: $0, name: name) }, mayDecide: child != nil || !visit.viewer.isPupil,
            restsOnEarlier: restsOnEarlier, notice: notice)
    }

    private func decide(_ visit: Visit, about person: UUID, child: UUID?) async throws -> Answer {
        let form = try await visit.formReader()
        guard let isGiven = form[Self.isGiven] else {
            return .page(try await page(visit, child: child, notice: visit.tr("Choose an option.")), .unprocessableContent)
        }
        let command = DecideConsent(
            personID: person, textID: try visit.uuid("text"), isGiven: isGiven, by: visit.viewer.personID,
            now: visit.now)
        let outbox = cabinet.outbox
        let outcome = try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        switch outcome {
        case .done:
            let done = command.isGiven ? "yes" : "withdrawn"
            guard let child else { return .seeOther(Routes.address("/identity/profile/consents", query: ["done": done])) }
            return .seeOther(Routes.address("/identity/children/{child}/consents", child, query: ["done": done]))
        case .changedMeanwhile:
            return .page(
                try await page(visit, child: child, notice: visit.tr("The text has changed meanwhile. Read it before you decide.")),
                .conflict)
        }
    }

    private static func purpose(_ row: DatabaseRow, _ visit: Visit) throws -> String {
        let purpose: String = try row["purpose"]
        return visit.tr(ConsentPurpose(rawValue: purpose)?.text ?? purpose)
    }

    private static func version(_ row: DatabaseRow, _ visit: Visit) throws -> String {
        let (version, publishedAt) = try (row["version", as: Int.self], row["published_at", as: Date.self])
        return visit.tr("Version %@ of %@.", "\(version)", visit.format.date(visit.zone.day(of: publishedAt), thisYear: 0))
    }

    private func texts(
        _ visit: Visit, typed: FormReader?, wrong: [String: FieldMessage]
    ) async throws -> ConsentTextsPage {
        let viewer = visit.viewer.personID
        let (schools, isOperator, texts) = try await cabinet.database.read { transaction -> ([(UUID, String)], Bool, [ConsentTextsPage.Text]) in
            let mine = try SchoolsOf.keeper(visit.viewer, Role.administering, in: transaction)
            let schools = try transaction.rows(
                "select id, name from school where id = any(\(mine)) and not ended order by name, id", as: UUID.self, String.self)
            let texts = try transaction.records(
                """
                select distinct on (t.purpose, s.name, t.school_id) t.id, t.purpose, t.school_id, s.name, t.version, t.title, t.published_at
                from consent_text t left join school s on s.id = t.school_id
                where (t.school_id is null or t.school_id = any(\(mine)))
                    and (t.purpose = any(\(ConsentPurpose.allCases.filter(\.isAsked).map(\.rawValue))) or t.published_by is not null)
                order by t.purpose, s.name nulls first, t.school_id, t.version desc
                """
            ) { row in
                try ConsentTextsPage.Text(
                    title: row["title"], purpose: Self.purpose(row, visit),
                    place: row["name", as: String?.self] ?? visit.tr("The whole installation"), version: Self.version(row, visit),
                    address: Routes.address("/identity/consent-texts/{text}", row["id", as: UUID.self]))
            }
            return (schools, try !SchoolsOf.keeper(viewer, [.operatorOfSystem], in: transaction).isEmpty, texts)
        }
        let chosen = typed?[Self.school]
        var places = schools.map { id, name in Field.Choice(id.text, name, isChosen: chosen == id.text) }
        if isOperator { places.append(.init("all", visit.tr("The whole installation"), isChosen: chosen == "all")) }
        func field(_ name: String) -> String? { wrong[name].map(visit.sentence) }
        return ConsentTextsPage(
            title: visit.tr("Texts of consents"),
            done: visit.query(Self.done) == nil ? nil : visit.tr("The text is published."),
            texts: texts,
            policies: schools.map { PolicyPage.School(name: $0.1, address: Routes.address("/identity/schools/{school}/privacy", $0.0)) },
            school: .choice("school", visit.tr("For whom"), places, wrong: field("school")),
            purpose: .choice(
                "purpose", visit.tr("What for"),
                ConsentPurpose.allCases.filter(\.isAsked)
                    .map { .init($0.rawValue, visit.tr($0.text), isChosen: typed?[Self.textPurpose] == $0) },
                wrong: field("purpose")),
            heading: .text(
                "title", visit.tr("Title"), value: typed?[Self.title] ?? "", wrong: field("title"),
                most: PublishConsentText.longestTitle, isRequired: true),
            body: .area(
                "text", visit.tr("Text"), value: typed?[Self.text] ?? "",
                hint: visit.tr("People can agree to the new wording under «Consents» in their profile. Nobody is notified of it."),
                wrong: field("text"),
                most: PublishConsentText.longestText, isRequired: true))
    }

    private func publish(_ visit: Visit) async throws -> Answer {
        let form = try await visit.formReader()
        let (viewer, now, chosen) = (visit.viewer.personID, visit.now, form[Self.school] ?? "")
        let purpose = form[Self.textPurpose]
        let command = PublishConsentText(
            purpose: purpose ?? .personalData, school: UUID(uuidString: chosen), title: form[Self.title] ?? "",
            text: form[Self.text] ?? "", by: viewer, now: now)
        let isMine = try await cabinet.database.read { transaction -> Bool in
            guard let school = command.school else {
                return try chosen == "all" && !SchoolsOf.keeper(viewer, [.operatorOfSystem], in: transaction).isEmpty
            }
            return try SchoolsOf.keeper(viewer, Role.administering, in: transaction).contains(school)
        }
        var wrong = command.refusal()
        if !isMine { wrong["school"] = FieldMessage("Choose the school.") }
        if purpose == nil { wrong["purpose"] = FieldMessage("Choose what the consent is for.") }
        guard wrong.isEmpty else {
            return .page(try await texts(visit, typed: form, wrong: wrong), .unprocessableContent)
        }
        try await cabinet.database.transaction { tx in
            let version: Int = try command.run(in: tx)
            if version == 1, let school = command.school {
                try ConsentsAtSchools.republish(command.purpose, at: school, to: cabinet.outbox, in: tx)
            }
        }
        return .seeOther("/identity/consent-texts?done=yes")
    }
}
