import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The routes of a school's buildings.
struct BuildingForms: Sendable {
    struct Fields: Inputs {
        let name: Input<String> = .line("name", .tr("Name of the building"), maximumLength: 60)
        let classes: Input<[UUID]> = Input.identifier("class").many
    }

    static let inputs: Fields = Fields()

    let database: Database
    let outbox: Outbox

    static func address(of school: UUID) -> String { Routes.address("/identity/schools/{school}/buildings", school) }

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        let again: @Sendable (Visit, FieldErrors) async throws -> BuildingsPage = {
            try await BuildingsPage(for: $0, database, errors: $1)
        }
        book.page("/identity/schools/{school}/buildings", .keepOrders, about: school, inputs: Input.saved) {
            try await BuildingsPage(for: $0, database)
        }
        book.form("/identity/schools/{school}/buildings", .keepOrders, about: school, inputs: Self.inputs, again: again) {
            try await save(nil, $0)
        }
        book.form("/identity/schools/{school}/buildings/{building}", .keepOrders, about: school, inputs: Self.inputs, again: again) {
            try await save($0.uuid("building"), $0)
        }
        book.post("/identity/schools/{school}/buildings/{building}/end", .keepOrders, about: school) { visit in
            let building: UUID = try visit.uuid("building")
            return try await change(visit) { try $0.remove(building, in: $1) }
        }
    }

    private func save(_ building: UUID?, _ visit: Visit) async throws -> Answer {
        let (name, classes) = try await visit.formReader().read(Self.inputs.name, Self.inputs.classes)
        return try await change(visit) { try $0.save(building, name: name, classes: classes, in: $1) }
    }

    private func change(
        _ visit: Visit, _ act: @escaping @Sendable (ChangeBuildings, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let buildings: ChangeBuildings = ChangeBuildings(school: try visit.uuid("school"), outbox: outbox)
        do {
            try await database.transaction { try act(buildings, $0) }
        } catch let refused as ChangeBuildings.Refused {
            switch refused {
            case .noSuchBuilding: throw Problem.notFound
            case .noSuchClass: throw FieldErrors(Self.inputs.classes, visit.tr("One of these classes is not open at this school."))
            case .nameTaken: throw FieldErrors(Self.inputs.name, visit.tr("Another building has this name."))
            case .tooMany: throw FieldErrors(Self.inputs.name, visit.tr("A school has at most %@ buildings.", ChangeBuildings.maximum))
            }
        }
        return .seeOther(Routes.address("/identity/schools/{school}/buildings", buildings.school, query: ["saved": 1]))
    }
}
