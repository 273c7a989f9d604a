import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { withoutLocation } from './files/location.js';

const photos = `${process.env.EXAMPLES}/photos`;
const bytesOf = async (file) => Buffer.from(await file.arrayBuffer());

test('photos of every format lose their coordinates and nothing else, whatever they are called', async () => {
  const names = readdirSync(`${photos}/taken`);
  assert.ok(names.includes('photo.heic'));
  for (const name of names) {
    const sent = await withoutLocation(new File([readFileSync(`${photos}/taken/${name}`)], 'no ending'));
    assert.deepEqual(await bytesOf(sent), readFileSync(`${photos}/sent/${name}`), name);
    assert.equal(await withoutLocation(sent), sent);
  }
});

test('other files stay as they are', async () => {
  const file = new File(['exif:GPSLatitude="52,31.2N" +52.5200+013.4050/'], 'photo.jpg', { type: 'image/jpeg' });
  assert.equal(await withoutLocation(file), file);
});

test('a photo that breaks off anywhere keeps its length', async () => {
  for (const name of ['photo.jpg', 'converted.png']) {
    const whole = readFileSync(`${photos}/taken/${name}`);
    for (let length = 1; length < 400; length++) {
      assert.equal((await withoutLocation(new File([whole.subarray(0, length)], name))).size, length);
    }
  }
});

test('embedded and appended pictures and videos lose their coordinates too', async () => {
  const nested = (folder) => {
    const [photo, motion] = ['photo.jpg', 'motion.jpg'].map((name) => readFileSync(`${photos}/${folder}/${name}`));
    const segment = Buffer.from([0xff, 0xe2, (photo.length + 2) >> 8, photo.length + 2]);
    return new File([photo.subarray(0, 2), segment, photo, photo.subarray(2), motion], 'photo.jpg');
  };
  assert.deepEqual(await bytesOf(await withoutLocation(nested('taken'))), await bytesOf(nested('sent')));
});
