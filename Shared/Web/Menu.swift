import Events
import Foundation

/// The sections of the cabinet and where they are, as `Views/menu.json` lists them.
///
/// They are data beside the templates, so that a new section has no service compiled or linked again.
struct Menu: Decodable, Sendable {
    struct Entry: Decodable, Sendable {
        let section: String
        /// English; shown through the catalogue.
        let title: String
        let address: String
        let icon: String
        /// The module that a school must have connected for it (SC-03); nil for what every school has.
        let module: String?
        /// Another module that brings it as well.
        let orModule: String?
        /// What a guardian must have been let in to (ID-30).
        let topic: Topic?
    }

    /// The family's sections.
    let family: [Entry]
    /// What is the pupil's alone: tests (TS-01) and modular courses (TS-06).
    let pupil: [Entry]
    /// The staff's sections, by the names that Identity puts into the token.
    let staff: [Entry]
    /// What people of a school say to each other: whoever is signed in has it, with a counter of what he has not read.
    let talk: [Entry]
    /// What comes after the sections: the letters a guardian chooses, the family, and oneself.
    let letters: Entry
    let relatives: Entry
    let profile: Entry
    /// The sections that are the parents' alone: money and what costs some (ID-35), and telling the school of an absence (JR-17).
    let ofParents: Set<String>
    /// What a phone shows first, by address; the rest is one touch further.
    let favouritesOfFamilies: [String]
    let favouritesOfStaff: [String]
    /// Where work begins, by section: what one does all day before what one sets up once.
    let starts: [String]

    static let file: URL = Bundle.module.bundleURL.appendingPathComponent("Views/menu.json")

    /// `Pages` asks for it at the start: a fault in the file stops the service then, not a reader.
    static let shared: Menu = {
        do { return try JSONDecoder().decode(Menu.self, from: Data(contentsOf: file)) } catch { fatalError("\(file.path): \(error)") }
    }()
}
