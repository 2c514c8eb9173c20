import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Offers of roles are answered in the profile, and withdrawn on the page of the staff.
struct RoleOfferRoutes: Sendable {
    let cabinet: Cabinet

    func add(to book: inout RouteBook) {
        book.post("/identity/profile/role-offers/{offer}/acceptance", .seeOneself, about: .oneself) { try await answer($0, accepts: true) }
        book.post("/identity/profile/role-offers/{offer}/refusal", .seeOneself, about: .oneself) { try await answer($0, accepts: false) }
        book.post("/identity/schools/{school}/role-offers/{offer}/end", .administer, about: .school(parameter: "school")) { visit in
            try await withdraw(visit, at: visit.uuid("school"))
            return .seeOther("/identity/staff")
        }
        let municipality = RouteSubject.school(parameter: "municipality")
        book.post("/identity/municipalities/{municipality}/role-offers/{offer}/end", .keepMunicipalStaff, about: municipality) { visit in
            try await withdraw(visit, at: visit.uuid("municipality"))
            return .seeOther("/identity/municipal-staff")
        }
        book.post("/identity/caterers/{caterer}/role-offers/{offer}/end", .keepCatererStaff, about: .school(parameter: "caterer")) {
            visit in
            try await withdraw(visit, at: visit.uuid("caterer"))
            return .seeOther("/identity/caterer-staff")
        }
    }

    private func answer(_ visit: Visit, accepts: Bool) async throws -> Answer {
        let command = AnswerRoleOffer(id: try visit.uuid("offer"), personID: visit.viewer.personID, accepts: accepts, now: visit.now)
        let outbox = cabinet.outbox
        let wasWaiting = try await cabinet.database.transaction { try command.run(in: $0, outbox) }
        guard wasWaiting else {
            throw Problem(.notFound, "This offer holds no more", detail: visit.tr("Ask the school to offer the role again."))
        }
        // The token names the sections that a new role opens.
        let back = Routes.address("/identity/profile", query: ["done": accepts ? "accepted" : "declined"])
        return .seeOther(Routes.address("/identity/session/renewal", query: ["to": ReturnPath(back)]))
    }

    private func withdraw(_ visit: Visit, at school: UUID) async throws {
        let command = WithdrawRoleOffer(id: try visit.uuid("offer"), school: school, by: visit.viewer.personID, now: visit.now)
        do {
            let wasWaiting = try await cabinet.database.transaction { try command.run(in: $0) }
            guard wasWaiting else { throw Problem.notFound }
        } catch let refused as AppointmentRefused {
            throw Problem(.forbidden, "This role is not yours to take away", detail: visit.tr(refused.text))
        }
    }
}
