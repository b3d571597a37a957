import { idInAddress, mount } from '../../ui/mount.tsx';
import { Front } from './front.tsx';

mount(() => <Front id={idInAddress()} />);
