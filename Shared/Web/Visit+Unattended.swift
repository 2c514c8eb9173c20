public import Directory
public import Foundation
import Events
import HTTPTypes

extension Visit {
    /// Returns a request context for background work that renders texts: Russian, the school's time zone, no rights.
    public static func unattended(at school: SchoolRecord, now: Date, pages: Pages) -> Visit {
        Visit(
            viewer: WebHost.nobody, isSignedIn: false, sections: [], closed: [], schools: [school], language: .russian, now: now,
            zone: school.zone, method: .get, path: "", head: HTTPFields(), subject: .school(school.id), wantsJSON: false, address: "",
            device: nil, parameters: [:], queryItems: Form(encoded: ""), body: Data(), catalogue: pages.catalogue)
    }
}
