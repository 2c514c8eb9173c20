import Foundation
import HTTPTypes
import Hummingbird
import Service
import Support
import Testing

@testable import Notifier

@Suite("Help", .database(NotifierService.migrations)) struct HelpTests {
    @Test("SE-23, ID-35: everybody is told of what he can do, and a pupil neither of money nor of remarks") func subjects() async throws {
        let school = TalkingSchool(seed: 23)
        try await school.story { browsers in
            var (mother, pupil) = ("", "")
            for part in HelpPage.Part.allCases {
                mother += try await browsers.of(school.mother(0)).get(part.address).body
                pupil += try await browsers.of(school.pupil(0)).get(part.address).body
            }
            for words in ["Как пополнить счёт", "top-up.mp4", "Видит ли ребёнок"] {
                #expect(mother.contains(words) && !pupil.contains(words), "\(words)")
            }
            #expect(pupil.contains("Как пройти тест") && !mother.contains("Как пройти тест"))
            #expect(!pupil.contains("замечани") && !mother.contains("Как заполнить урок"))
        }
    }

    @Test("SE-23: a video is sent in pieces to anybody, and nothing that lies beside the videos") func videos() async throws {
        try await TalkingSchool(seed: 24).story { browsers in
            let piece = try await browsers.client.execute(
                uri: "/notifier/help/videos/password.mp4", method: .get, headers: [.range: "bytes=4-7"])
            #expect(piece.status == .partialContent && piece.headers[.contentType] == "video/mp4")
            #expect(String(buffer: piece.body) == "ftyp")
            for name in ["none.mp4", "..%2Fshow.mustache", "..%2Fvideos%2Fpassword.mp4"] {
                let answer = try await browsers.client.execute(uri: "/notifier/help/videos/\(name)", method: .get, headers: [:])
                #expect(answer.status == .notFound, "\(name)")
            }
        }
    }
}
