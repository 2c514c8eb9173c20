import CZip
public import Foundation
import Synchronization

/// Makes a ZIP, by libzip. Its files wait in a temporary folder, so memory does not grow with them; the folder goes with the writer.
public final class ZipWriter: Sendable {
    /// The library could not write the archive, or a piece was meant for a file that is not in it.
    public struct Failed: Error, CustomStringConvertible {
        public let description: String
    }

    private let folder: URL
    /// The names in the archive; each file's temporary copy is named by its index in this list.
    private let names = Mutex<[String]>([])

    public init() throws {
        folder = FileManager.default.temporaryDirectory.appending(path: "zip-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    }

    deinit { try? FileManager.default.removeItem(at: folder) }

    /// A ZIP of files that are at hand.
    public static func zip(_ files: [(name: String, content: Data)]) async throws -> Data {
        let writer = try ZipWriter()
        for file in files { try writer.add(file.name, file.content) }
        return try await writer.finish()
    }

    /// Adds a file; `/` separates folders.
    ///
    /// - Returns: the name that it got: characters that some system forbids become `_`, and a name that is taken gets a
    ///   number, `7Б (2).pdf`.
    @discardableResult
    public func add(_ name: String, _ content: Data) throws -> String {
        let wanted = Self.portable(name)
        return try names.withLock { names in
            let taken = Set(names.map { $0.lowercased() })
            let dot = wanted.lastIndex(of: ".").flatMap { wanted[$0...].contains("/") ? nil : $0 } ?? wanted.endIndex
            var free = wanted
            var number = 1
            while taken.contains(free.lowercased()) {
                number += 1
                free = "\(wanted[..<dot]) (\(number))\(wanted[dot...])"
            }
            try content.write(to: folder.appending(path: "\(names.count)"))
            names.append(free)
            return free
        }
    }

    /// Makes a file longer. `name` is what ``add(_:_:)`` has returned.
    public func append(_ piece: Data, to name: String) throws {
        try names.withLock { names in
            guard let place = names.firstIndex(of: name) else { throw Failed(description: "no file \(name) was added") }
            let handle = try FileHandle(forWritingTo: folder.appending(path: "\(place)"))
            defer { try? handle.close() }
            _ = try handle.seekToEnd()
            try handle.write(contentsOf: piece)
        }
    }

    /// Packs the files, on a background thread. The bytes are mapped from a file and take memory only while they are read.
    public func finish() async throws -> Data {
        try await BackgroundThread.run { try self.pack() }
    }

    private func pack() throws -> Data {
        let all = names.withLock { $0 }
        guard !all.isEmpty else { throw Failed(description: "a ZIP needs a file") }
        let target = folder.appending(path: "whole.zip")
        var code: Int32 = 0
        guard let archive = zip_open(target.path, ZIP_CREATE | ZIP_TRUNCATE, &code) else {
            throw Failed(description: "libzip cannot begin an archive: error \(code)")
        }
        func failed() -> Failed {
            defer { zip_discard(archive) }
            return Failed(description: String(cString: zip_strerror(archive)))
        }
        for (place, name) in all.enumerated() {
            guard let source = zip_source_file(archive, folder.appending(path: "\(place)").path, 0, 0) else { throw failed() }
            let index = zip_file_add(archive, name, source, UInt32(ZIP_FL_ENC_UTF_8))
            guard index >= 0 else {
                zip_source_free(source)
                throw failed()
            }
            // The library's own choice is the slowest level.
            guard zip_set_file_compression(archive, UInt64(index), ZIP_CM_DEFLATE, 3) == 0 else { throw failed() }
        }
        guard zip_close(archive) == 0 else { throw failed() }
        return try Data(contentsOf: target, options: .alwaysMapped)
    }

    /// A name that stays inside the folder it is unpacked to, and that Windows and Linux both take.
    private static func portable(_ name: String) -> String {
        let parts = name.unicodeScalars.split(separator: "/").map { part -> String in
            var signs = part.map { $0.value < 32 || "\\:*?\"<>|\u{7f}".unicodeScalars.contains($0) ? "_" : Character($0) }
            // 255 bytes are the most; the ending stays.
            if String(signs).utf8.count > 240 { signs = Array(signs.prefix(50)) + Array(signs.suffix(8)) }
            while signs.last == "." || signs.last == " " { signs.removeLast() }
            return signs.isEmpty ? "_" : String(signs)
        }
        return parts.isEmpty ? "_" : parts.joined(separator: "/")
    }
}
