import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A fragment of the office's page of consents: the pupils who have a diet or an allergy, and no consent to health data.
///
/// It does not say what the diet is, and leaves out those whose family has withdrawn its consent.
struct DietsWithoutConsentPage: Page {
    struct Pupil: Encodable, Sendable {
        let name: String
        let className: String
        /// Where a paper consent is recorded; nil for a user who may not do that.
        let address: String?
        let pupilPage: String
    }

    static let template: String = "diets/without-consent"
    let title: String
    let section: String = "diets"
    let pupils: [Pupil]
    let count: Int

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        title = visit.tr("A diet or an allergy without consent")
        pupils = try await database.read { tx in
            let children: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
            let withDiet: [UUID] = Array(try Diet.of(children.map(\.id), on: visit.today, in: tx).keys)
            let lacking: Set<UUID> = Set(withDiet).subtracting(try HealthConsent.given(among: withDiet, in: tx))
            let mayRecord: Bool =
                try Directory.decide(visit.viewer, .managePeople, about: .school(school), on: visit.today, in: tx) == .allowed
            return children.filter { lacking.contains($0.id) }.map { child in
                Pupil(
                    name: child.listedName, className: child.className?.text ?? "",
                    address: mayRecord ? Routes.address("/identity/people/{person}/health-consent", child.id) : nil,
                    pupilPage: Routes.address("/identity/people/{person}", child.id))
            }
        }
        count = pupils.count
    }
}
