import Foundation
import HTTPTypes
import Web

/// Help needs no sign-in: whoever cannot get in needs it most.
enum HelpRoutes {
    private static let types: [String: String] = ["mp4": "video/mp4", "jpg": "image/jpeg"]

    static func add(to book: inout RouteBook) {
        for part in HelpPage.Part.allCases {
            book.open(.get, part.address) { visit in
                part.isOffered(for: visit) ? .page(HelpPage(part, for: visit)) : .seeOther(HelpPage.Part.instructions.address)
            }
        }
        for guide in Guide.allCases {
            book.open(.get, guide.address) { visit in
                guide.isAboutMarks && !visit.mentionsMarks
                    ? .seeOther(HelpPage.Part.instructions.address) : .page(GuidePage(guide, for: visit))
            }
        }
        let folder = Bundle.module.bundleURL.appendingPathComponent("Views/help/videos")
        let names = Set((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [])
        book.open(.get, "/notifier/help/videos/{file}") { visit in
            let name = try visit.parameter("file")
            guard names.contains(name) else { throw Problem.notFound }
            let file = folder.appendingPathComponent(name)
            guard let type = types[file.pathExtension] else { throw Problem.notFound }
            return Answer.bytes(try Data(contentsOf: file), type: type, range: visit.head[.range])
                .with(.cacheControl, "private, max-age=86400")
        }
    }
}
