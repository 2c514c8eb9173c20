public import Directory
public import Foundation
import Events
import HTTPTypes

extension Visit {
    /// For background work that writes what a page would: in Russian, by the school's clock, for a reader who has no rights.
    public static func unattended(at school: SchoolRecord, now: Date, pages: Pages) -> Visit {
        Visit(
            viewer: WebHost.nobody, isSignedIn: false, sections: [], closed: [], schools: [school], language: .russian, now: now,
            zone: school.zone, method: .get, path: "", head: HTTPFields(), subject: .school(school.id), wantsJSON: false, address: "",
            device: nil, parameters: [:], queryItems: Form(encoded: ""), body: Data(), catalogue: pages.catalogue)
    }
}
