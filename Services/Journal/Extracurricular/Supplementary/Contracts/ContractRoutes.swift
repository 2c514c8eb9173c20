import Directory
import Messaging
import Postgres
import Web

/// Where families apply, read their contracts and rate programmes, and where organisations enrol.
package enum ContractRoutes {
    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        addFamily(to: &book, database, outbox)
        addOrganisation(to: &book, database, outbox)
    }

    private static func addFamily(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let applying = ApplyForms(database: database, outbox: outbox)
        let refusing = RefuseContract(database: database, outbox: outbox)
        let rating = RateProgramme(database: database)
        let child = RouteSubject.child(parameter: "child")
        let apply = "/journal/programmes/{programme}/apply"
        let done: any Inputs = ContractWords.query
        book.page(apply, .representChild, about: .oneself, inputs: ApplyForms.inputs) { try await ApplyPage(for: $0, database) }
        book.form(
            apply, .representChild, about: .oneself,
            inputs: ApplyForms.inputs.and(GivenChild.inputs.conditional, ApplyForms.agreed, ApplyForms.withData),
            again: { try await ApplyPage(for: $0, database, errors: $1) }
        ) { try await applying.apply($0) }
        book.page("/journal/contracts", .seeContracts, about: .oneself, inputs: ContractsPage.tab.and(done)) {
            try await ContractsPage(for: $0, database)
        }
        let application = "/journal/children/{child}/applications/{application}"
        book.page(application, .seeContracts, about: child, inputs: done) { try await ApplicationPage(for: $0, database) }
        book.post("\(application)/withdrawal", .representChild, about: child) { try await applying.withdraw($0) }
        let contract = "/journal/children/{child}/contracts/{contract}"
        book.page(contract, .seeContracts, about: child, inputs: done) {
            try await ContractPage(for: $0, database)
        }
        book.post("\(contract)/refusal", .representChild, about: child) { try await refusing.refuse($0) }
        let agreeing = AgreeToSplit(database: database, outbox: outbox)
        book.post("\(contract)/consent", .representChild, about: child, inputs: AgreeToSplit.part) { try await agreeing.agree($0) }
        book.page("\(contract)/rating", .representChild, about: child) { try await RatePage(for: $0, database) }
        book.form(
            "\(contract)/rating", .representChild, about: child, inputs: RateProgramme.inputs,
            again: { try await RatePage(for: $0, database, errors: $1) }
        ) { try await rating.save($0) }
    }

    private static func addOrganisation(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let deciding = DecideApplications(database: database, outbox: outbox)
        let keeping = KeepContracts(database: database, outbox: outbox)
        let school = RouteSubject.school(parameter: "school")
        let applications = "/journal/schools/{school}/applications"
        let desk = { @Sendable (visit: Visit, errors: FieldErrors) in try await ApplicationDeskPage(for: visit, database, errors: errors) }
        book.get("/journal/applications", .manageGroups, about: .anySchool) { visit in
            let everywhere: Visit = visit.at(school: nil)
            let own = try await database.read { try ApplicationDeskPage.organisations(of: everywhere, in: $0) }
            return .seeOther(Routes.address("/journal/schools/{school}/applications", try everywhere.school(among: own).id))
        }
        let query: any Inputs = ContractWords.query.and(ApplicationDeskPage.page)
        book.page(applications, .manageGroups, about: school, inputs: query) {
            try await ApplicationDeskPage(for: $0, database)
        }
        book.post("\(applications)/{application}/confirmation", .manageGroups, about: school) { try await deciding.confirm($0) }
        book.form("\(applications)/{application}/rejection", .manageGroups, about: school, inputs: DecideApplications.reason, again: desk) {
            try await deciding.reject($0)
        }
        book.form("\(applications)/enrolment", .manageGroups, about: school, inputs: DecideApplications.enrolment, again: desk) {
            try await deciding.enrol($0)
        }
        let contracts = "/journal/schools/{school}/study-contracts"
        book.page(contracts, .manageGroups, about: school, inputs: ContractBookPage.query) { try await ContractBookPage(for: $0, database) }
        let shownGroup: any Inputs = ContractBookPage.query.group.inQuery
        book.post("\(contracts)/prolongation", .manageGroups, about: school, inputs: KeepContracts.contract.and(shownGroup)) {
            try await keeping.prolong($0)
        }
        book.form(
            "\(contracts)/{contract}/end", .manageGroups, about: school, inputs: DecideApplications.reason.and(shownGroup),
            again: { try await ContractBookPage(for: $0, database, errors: $1) }
        ) { try await keeping.end($0) }
        book.page("\(contracts)/{contract}", .manageGroups, about: school, inputs: ContractWords.query) {
            try await OwnContractPage(for: $0, database)
        }
        let recording = RecordUndelivered(database: database, outbox: outbox)
        book.form(
            "\(contracts)/{contract}/undelivered", .manageGroups, about: school, inputs: RecordUndelivered.inputs,
            again: { try await OwnContractPage(for: $0, database, errors: $1) }
        ) { try await recording.record($0) }
    }
}
