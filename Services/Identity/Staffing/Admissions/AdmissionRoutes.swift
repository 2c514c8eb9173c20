import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The director admits and replaces the caterers of his school, and says which roles end with an admission (CT-6).
struct AdmissionRoutes: Sendable {
    let cabinet: Cabinet
    private let inputs: AdmissionInputs = AdmissionInputs()

    init(cabinet: Cabinet) { self.cabinet = cabinet }

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        let database: Database = cabinet.database
        book.page("/identity/schools/{school}/admissions", .admitCaterers, about: school, inputs: Input.saved) {
            try await AdmissionsPage(for: $0, database)
        }
        book.page("/identity/schools/{school}/caterer-change", .admitCaterers, about: school) {
            try await CatererChangePage(for: $0, database)
        }
        book.form(
            "/identity/schools/{school}/caterer-change", .admitCaterers, about: school, inputs: CatererChangeInputs(),
            again: { try await CatererChangePage(for: $0, database, errors: $1) }
        ) { try await replace($0) }
        book.form(
            "/identity/schools/{school}/admissions", .admitCaterers, about: school, inputs: inputs.caterer.and(inputs.first, inputs.last),
            again: { try await AdmissionsPage(for: $0, database, errors: $1) }
        ) { visit in
            let (caterer, first, last) = try await visit.formReader().read(inputs.caterer, inputs.first, inputs.last)
            let days: CatererAdmission = CatererAdmission(catererID: caterer, first: first, last: last)
            return try await change(visit) { try $0.add(days, in: $1) }
        }
        book.form(
            "/identity/schools/{school}/admissions/{admission}", .admitCaterers, about: school, inputs: inputs.first.and(inputs.last),
            again: { try await AdmissionsPage(for: $0, database, errors: $1) }
        ) { visit in
            let id: UUID = try visit.uuid("admission")
            let (first, last) = try await visit.formReader().read(inputs.first, inputs.last)
            return try await change(visit) { try $0.correct(id, first: first, last: last, in: $1) }
        }
        book.post("/identity/schools/{school}/admissions/{admission}/end", .admitCaterers, about: school) { visit in
            let id: UUID = try visit.uuid("admission")
            return try await change(visit) { try $0.remove(id, in: $1) }
        }
        book.post("/identity/schools/{school}/admissions/{admission}/roles", .admitCaterers, about: school, inputs: inputs.roles) { visit in
            let id: UUID = try visit.uuid("admission")
            guard let chosen: [UUID] = try await visit.formReader()[inputs.roles] else { throw Problem.badRequest }
            return try await change(visit) { try $0.decideRoles(after: id, ending: chosen, today: visit.today, in: $1) }
        }
    }

    private func replace(_ visit: Visit) async throws -> Answer {
        let inputs: CatererChangeInputs = CatererChangeInputs()
        let reader: FormReader = try await visit.formReader()
        let (former, successor, first) = try reader.read(inputs.former, inputs.successor, inputs.first)
        let (isConfirmed, areRolesAsked, roles) = try reader.read(inputs.isConfirmed, inputs.areRolesAsked, inputs.roles)
        let request: CatererChange.Request = CatererChange.Request(former: former, successor: successor, first: first)
        guard isConfirmed else {
            do {
                return .page(try await CatererChangePage(for: visit, cabinet.database, previewing: request), .ok)
            } catch let refused as ChangeAdmissions.Refused {
                throw error(for: refused, visit)
            }
        }
        _ = try await change(visit) { try $0.replace(request, ending: areRolesAsked ? roles : nil, today: visit.today, in: $1) }
        return .seeOther(Routes.address("/identity/schools/{school}/admissions", try visit.uuid("school"), query: ["saved": 1]))
    }

    private func change(
        _ visit: Visit, _ work: @escaping @Sendable (ChangeAdmissions, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let changes: ChangeAdmissions = ChangeAdmissions(school: school, by: visit.viewer.personID, now: visit.now, outbox: cabinet.outbox)
        do {
            try await cabinet.database.transaction { try work(changes, $0) }
        } catch let refused as ChangeAdmissions.Refused {
            throw error(for: refused, visit)
        }
        return .seeOther(Routes.address("/identity/schools/{school}/admissions", school))
    }

    private func error(for refused: ChangeAdmissions.Refused, _ visit: Visit) -> any Error {
        switch refused {
        case .noAdmission: Problem.notFound
        case .noCaterer: FieldErrors(inputs.caterer, visit.tr("Choose the caterer."))
        case .endsBeforeStart: FieldErrors(inputs.last, visit.tr("An admission cannot end before it begins."))
        case .overlaps: FieldErrors(inputs.first, visit.tr("This caterer is admitted on some of these days. Change that admission."))
        case .sameCaterer: FieldErrors(inputs.caterer, visit.tr("Choose another caterer than the former one."))
        case .notAdmittedBefore:
            FieldErrors(inputs.first, visit.tr("The former caterer was not admitted before this day. Choose a later one."))
        }
    }
}
